package com.example;

import dev.talma.spring.ActorRefs;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class DeviceController {
  private final ActorRefs<Device> devices;

  DeviceController(ActorRefs<Device> devices) {
    this.devices = devices;
  }

  @PutMapping("/devices/{name}")
  void report(@PathVariable String name, @RequestBody int temperature) {
    devices.get(name).ask(new Device.Report(temperature));
  }

  @GetMapping("/devices/{name}")
  CompletableFuture<Integer> temperature(@PathVariable String name) {
    return devices.get(name).askAsync(new Device.Temperature());
  }
}
