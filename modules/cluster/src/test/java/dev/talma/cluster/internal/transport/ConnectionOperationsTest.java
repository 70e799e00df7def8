package dev.talma.cluster.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConnectionOperationsTest {
  @Test
  void reasonNamesTheRootCause() {
    var failure = new IOException("outer", new SSLException("tls", new IOException("expired")));
    assertEquals("TLS failed: expired", ConnectionOperations.reason(failure));
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void cycleOfCausesHasAReason() {
    var failure = new IOException("reset");
    failure.initCause(new IOException("reset", failure));
    assertEquals("reset", ConnectionOperations.reason(failure));
  }
}
