package dev.talma.cluster.internal.agreement;

import dev.talma.codec.format.types.MalformedException;

/// Converts views and reports to the bytes that a database keeps. The first byte is the version of
/// the format.
public final class ViewAndReportCodec {
  private static final int VERSION = 1;

  private ViewAndReportCodec() {}

  public static byte[] bytes(View view) {
    return new AgreementEncoder().kind(VERSION).view(view).toBytes();
  }

  public static byte[] bytes(NodeReport report) {
    return new AgreementEncoder().kind(VERSION).report(report).extension(report).toBytes();
  }

  /// {@return the view that some bytes contain}
  ///
  /// @throws MalformedException if this release cannot read the bytes
  public static View view(byte[] bytes) {
    return AgreementDecoder.read(bytes, in -> checked(in).view());
  }

  /// {@return the report that some bytes contain}
  ///
  /// @throws MalformedException if this release cannot read the bytes
  public static NodeReport report(byte[] bytes) {
    return AgreementDecoder.read(bytes, in -> checked(in).withExtension(in.report()));
  }

  private static AgreementDecoder checked(AgreementDecoder in) {
    int version = in.kind();
    if (version != VERSION) {
      throw new MalformedException(
          "it has the format " + version + ", and this release of Talma reads " + VERSION);
    }
    return in;
  }
}
