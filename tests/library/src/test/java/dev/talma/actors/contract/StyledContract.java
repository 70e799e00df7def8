package dev.talma.actors.contract;

import org.junit.jupiter.params.Parameter;

/// The common parts of the tests that run for both styles of actors.
public abstract class StyledContract extends Contract {
  @Parameter public Style style;

  @Override
  public Style style() {
    return style;
  }
}
