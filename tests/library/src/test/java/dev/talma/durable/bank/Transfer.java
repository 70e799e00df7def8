package dev.talma.durable.bank;

import java.util.random.RandomGenerator;

/// An order to move money. Each way uses other features of durable actors.
///
/// @param from the number of the account that pays
/// @param to the number of the account or vault that gets the money
/// @param exceptions how often a handler throws an exception on the way; [#LASTING] for always
record Transfer(int id, Way way, int from, int to, long amount, int exceptions) {
  static final int LASTING = Integer.MAX_VALUE;
  static final int ACCOUNTS = 12;

  enum Way {
    /// The payer sends a stored message.
    SEND,
    /// The payer asks a vault while it handles the request.
    ASK,
    /// The payer sends a stored message to an account, which asks a vault.
    RELAY,
    /// As `RELAY`, but the account stores a note before it asks. So it can be left partly done.
    NOTE_AND_RELAY,
    /// The payer sets a reminder, whose handler asks a vault.
    REMIND,
    /// A new actor holds the money until its reminder, passes it on, and deletes itself.
    ESCROW,
    /// The payer defers its reply, and pays in a later message.
    DEFER,
    /// Another account forwards the request to the payer.
    FORWARD,
    /// The payer starts a workflow, which asks a vault. The payer gets its outcome.
    WORKFLOW,
    /// A transaction of the caller sends a message to each side, and may be rolled back.
    TRANSACTION
  }

  /// @param hasHardCases whether the transfer may have to be parked
  static Transfer random(int id, RandomGenerator random, boolean hasHardCases) {
    Way way = Way.values()[random.nextInt(Way.values().length)];
    if (way == Way.NOTE_AND_RELAY && !hasHardCases) {
      way = Way.RELAY;
    }
    int exceptions = random.nextInt(25) == 0 ? 1 + random.nextInt(2) : 0;
    if (hasHardCases && way != Way.ASK && way != Way.WORKFLOW && random.nextInt(150) == 0) {
      exceptions = LASTING;
    }
    return new Transfer(
        id,
        way,
        random.nextInt(ACCOUNTS),
        random.nextInt(ACCOUNTS),
        1 + random.nextInt(100),
        exceptions);
  }

  boolean mayBeParked() {
    return exceptions == LASTING || way == Way.NOTE_AND_RELAY;
  }
}
