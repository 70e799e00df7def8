package com.example

import dev.talma.Done
import dev.talma.store.MemoryStore
import dev.talma.testkit.TestSystem
import dev.talma.testkit.TestWorkflows
import dev.talma.testkit.junit.TalmaExtension
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension

class MainTest {
    @JvmField
    @RegisterExtension
    val talma: TalmaExtension =
        TalmaExtension.with { test ->
            test.withVirtualTime().withSystem { it.withStore(MemoryStore()).withTypes(COUNTER) }
        }

    @Test
    fun countBeginsAgainAfterADay(system: TestSystem) {
        val counter = system.actor(COUNTER, "home")
        assertEquals(1, counter.ask(Counter.Visit))
        assertEquals(2, counter.ask(Counter.Visit))
        system.advanceThrough(Duration.ofDays(1)) // the test does not wait
        assertEquals(1, counter.ask(Counter.Visit))
    }

    @Test
    fun workflowSurvivesACrashAtEachStep(system: TestSystem) {
        val welcome = TestWorkflows.crashing(WELCOME).on(system, "ada").start("ada@example.com")
        assertEquals(Done.DONE, TestWorkflows.finish(system, welcome))
        assertEquals(Duration.ofDays(1), system.time().elapsed())
    }
}
