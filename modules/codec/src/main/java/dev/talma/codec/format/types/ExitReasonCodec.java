package dev.talma.codec.format.types;

import dev.talma.ExitReason;
import java.util.Optional;

/// Writes and reads exit reasons. An `ExitReason.Shutdown` can contain any object as its detail, so
/// the detail is sent as text.
final class ExitReasonCodec {
  private static final int NORMAL = 0;
  private static final int SHUTDOWN = 1;
  private static final int SHUTDOWN_WITH_DETAIL = 2;
  private static final int KILLED = 3;
  private static final int CRASHED = 4;
  private static final int NO_PROCESS = 5;
  private static final int NO_CONNECTION = 6;

  private ExitReasonCodec() {}

  static void write(ByteOutput out, ExitReason reason, ExceptionMapping exceptions) {
    switch (reason) {
      case ExitReason.Normal() -> out.u8(NORMAL);
      case ExitReason.Shutdown(Optional<Object> detail) -> {
        out.u8(detail.isEmpty() ? SHUTDOWN : SHUTDOWN_WITH_DETAIL);
        detail.ifPresent(it -> out.text(String.valueOf(ThrowableCodec.said(it, it::toString))));
      }
      case ExitReason.Killed() -> out.u8(KILLED);
      case ExitReason.Crashed(Throwable cause) -> {
        out.u8(CRASHED);
        ThrowableCodec.write(out, cause, exceptions);
      }
      case ExitReason.NoProcess() -> out.u8(NO_PROCESS);
      case ExitReason.NoConnection() -> out.u8(NO_CONNECTION);
    }
  }

  static Object read(ByteInput in, ExceptionMapping exceptions) {
    int tag = in.u8();
    return switch (tag) {
      case NORMAL -> ExitReason.normal();
      case SHUTDOWN -> ExitReason.shutdown();
      case SHUTDOWN_WITH_DETAIL -> ExitReason.shutdown(in.text());
      case KILLED -> ExitReason.killed();
      case CRASHED -> ExitReason.crashed(ThrowableCodec.read(in, exceptions));
      case NO_PROCESS -> ExitReason.noProcess();
      case NO_CONNECTION -> ExitReason.noConnection();
      default -> throw new MalformedException("There is no exit reason " + tag);
    };
  }
}
