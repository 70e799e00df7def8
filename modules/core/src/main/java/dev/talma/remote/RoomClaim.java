package dev.talma.remote;

/// The claim of one reader of a stream on the room in the connection to the reader's node. The source
/// requests room before it encodes an event. If there is none, the claim can wait in a queue, and later
/// gets room before the claims that have waited for a shorter time.
///
/// *Threading*: one actor uses a claim. No method blocks.
public interface RoomClaim {
  /// The claim of a route that has no limits.
  RoomClaim UNLIMITED =
      new RoomClaim() {
        @Override
        public boolean request(int bytes, boolean isEstimate) {
          return true;
        }

        @Override
        public void release() {}
      };

  /// {@return whether an event may be encoded and sent now} After false, the caller has to repeat
  /// the request regularly, or call [#release()].
  ///
  /// @param bytes the size of the encoded event
  /// @param isEstimate whether `bytes` is only the size of an earlier event. An estimate counts only
  ///   while claims wait, so that it cannot cause a gap on a healthy connection
  boolean request(int bytes, boolean isEstimate);

  /// Leaves the queue, because the event is sent or no longer needs room.
  void release();
}
