package com.example

import dev.talma.ActorType
import dev.talma.Done
import dev.talma.spring.ActorRefs
import dev.talma.spring.WorkflowRefs
import dev.talma.workflow.WorkflowType
import java.util.UUID
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.annotation.Bean
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RequestHeader
import org.springframework.web.bind.annotation.RestController

@SpringBootApplication
class Application {
    @Bean fun counters(): ActorType<Counter> = COUNTER

    @Bean fun welcomes(): WorkflowType<String, Done> = WELCOME
}

@RestController
class Controller(private val counters: ActorRefs<Counter>, private val welcomes: WorkflowRefs<String, Done>) {
    @PostMapping("/visits/{page}")
    fun visit(@PathVariable page: String, @RequestHeader("Idempotency-Key", required = false) key: String?): Int =
        // A client that repeats its request with the same key is counted once.
        counters.get(page).askOnce(key ?: UUID.randomUUID().toString(), Counter.Visit)

    @PostMapping("/welcomes/{user}")
    fun welcome(@PathVariable user: String) {
        welcomes.get(user).start("$user@example.com")
    }
}

fun main(args: Array<String>) {
    runApplication<Application>(*args)
}
