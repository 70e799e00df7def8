package dev.talma.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.ActorRef;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@TalmaTest(properties = "sample.patience=1m")
class DeviceTest {
  private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

  @Autowired ActorRefs<Device> devices;
  @Autowired ActorRefs<Alerts> alerts;
  @Autowired TestSystem system;

  @Test
  void repeatedRequestCountsOnce() {
    report("door", "1", NOON);
    report("door", "1", NOON.plusSeconds(5));
    report("door", "2", NOON.plusSeconds(10));
    assertThat(show("door").readings()).isEqualTo(2);
  }

  @Test
  void silentDeviceCausesOneAlert() {
    report("door", "1", NOON);
    system.advance(Duration.ofHours(1));
    assertThat(alerts().latest()).containsExactly(new Alerts.Raise("door", NOON));
    assertThat(show("door").silent()).isTrue();
    assertThat(devices.find(Device.STATE, "silent", "", 10)).containsExactly("door");
  }

  @Test
  void deviceThatReportsInTimeCausesNoAlert() {
    for (int i = 0; i < 10; i++) {
      report("door", "reading " + i, NOON);
      system.advance(Duration.ofSeconds(59));
    }
    assertThat(alerts().total()).isZero();
  }

  @Test
  void deviceThatReportsAgainIsNotSilentAndCanCauseNextAlert() {
    report("door", "1", NOON);
    system.advance(Duration.ofMinutes(2));
    assertThat(report("door", "2", NOON.plusSeconds(120)).silent()).isFalse();
    system.advance(Duration.ofMinutes(2));
    assertThat(alerts().total()).isEqualTo(2);
  }

  @Test
  void viewerGetsPresentStatusAndThenEachNewOne() {
    report("door", "1", NOON);
    Probe<Device.Status> viewer = system.probe();
    devices.get("door").send(new Device.Watch(viewer.ref()));
    report("door", "2", NOON);
    assertThat(viewer.receive().readings()).isEqualTo(1);
    assertThat(viewer.receive().readings()).isEqualTo(2);
  }

  private Device.Status report(String name, String key, Instant at) {
    ActorRef<Device> device = devices.get(name);
    return device.askOnce(key, new Device.Report(new Device.Reading(21, at)));
  }

  private Device.Status show(String name) {
    return devices.get(name).ask(new Device.Show());
  }

  private Alerts.Log alerts() {
    return alerts.get("all").ask(new Alerts.Show());
  }
}
