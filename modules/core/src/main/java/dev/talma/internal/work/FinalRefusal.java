package dev.talma.internal.work;

/// Tells the sender of a stored message to park it at once. Its cause says why. Other nodes
/// recognize it by the full name of this class, so that name must not change.
public final class FinalRefusal extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public FinalRefusal(RuntimeException cause) {
    super(cause);
  }
}
