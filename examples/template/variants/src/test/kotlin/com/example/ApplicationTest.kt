package com.example

import dev.talma.Done
import dev.talma.spring.ActorRefs
import dev.talma.spring.WorkflowRefs
import dev.talma.spring.test.TalmaTest
import dev.talma.testkit.TestSystem
import dev.talma.testkit.TestWorkflows
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired

@TalmaTest
class ApplicationTest @Autowired constructor(
    private val system: TestSystem,
    private val counters: ActorRefs<Counter>,
    private val welcomes: WorkflowRefs<String, Done>,
) {
    @Test
    fun countBeginsAgainAfterADay() {
        assertEquals(1, counters.get("home").ask(Counter.Visit))
        assertEquals(2, counters.get("home").ask(Counter.Visit))
        system.advanceThrough(Duration.ofDays(1)) // the test does not wait
        assertEquals(1, counters.get("home").ask(Counter.Visit))
    }

    @Test
    fun welcomeTakesADay() {
        val welcome = welcomes.get("ada").start("ada@example.com")
        assertEquals(Done.DONE, TestWorkflows.finish(system, welcome))
        assertEquals(Duration.ofDays(1), system.time().elapsed())
    }
}
