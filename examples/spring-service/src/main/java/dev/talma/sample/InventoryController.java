package dev.talma.sample;

import dev.talma.spring.ActorRefs;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The list of the devices, and the service's own table with their rooms.
@RestController
class InventoryController {
  private static final int PAGE = 100;

  private final ActorRefs<Device> devices;
  private final JdbcClient database;

  InventoryController(ActorRefs<Device> devices, JdbcClient database) {
    this.devices = devices;
    this.database = database;
  }

  /// Notes the room of a device. The row and the message are stored together, before the response.
  @PutMapping("/rooms/{room}/{device}")
  @Transactional
  void install(@PathVariable String room, @PathVariable String device) {
    database
        .sql(
            "insert into rooms values (?, ?) on conflict (device) do update set room = excluded.room")
        .params(device, room)
        .update();
    devices.sendInTransaction(device, new Device.Installed());
  }

  @GetMapping("/devices")
  List<String> all(@RequestParam(defaultValue = "") String after) {
    return devices.names(after, PAGE);
  }

  @GetMapping("/silent-devices")
  List<String> silent(@RequestParam(defaultValue = "") String after) {
    return devices.find(Device.STATE, "silent", after, PAGE);
  }
}
