package dev.talma.durable;

import dev.talma.support.FirstSetupIsQuick;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;

/// The base of tests that run in both styles of actors, alone and in a cluster.
@FirstSetupIsQuick
public abstract class AtDesk {
  @Parameter Desk.Setup setup;

  public Desk desk;

  @BeforeEach
  void open() {
    desk = new Desk(setup);
  }

  @AfterEach
  void close() {
    desk.close();
  }
}
