package com.example

import dev.talma.ActorSystem
import dev.talma.store.Stores
import java.nio.file.Path

fun main() {
    val store = Stores.sqlite(Path.of("my-app.db"))
    ActorSystem.create("my-app") { it.withStore(store).withTypes(COUNTER, WELCOME.actors()) }.use { system ->
        println("Visits: " + system.actor(COUNTER, "home").ask(Counter.Visit))
    }
}
