package com.example

import dev.talma.ActorType
import dev.talma.Context
import dev.talma.Request
import java.time.Duration

/** Counts the visits of a page. After a day without a visit, the count begins again. */
sealed interface Counter {
    data object Visit : Counter, Request<Counter, Int> // the reply is the new count

    data object Reset : Counter // comes a day after the last visit
}

data class Visits(val count: Int = 0)

val COUNTER: ActorType<Counter> =
    ActorType.stateful("counter", Counter::class.java, Visits::class.java, { -> Visits() }, ::count)
        .durable() // keeps the count and the reminder on disk

private fun count(visits: Visits, message: Counter, ctx: Context<Counter>): Visits =
    when (message) {
        is Counter.Visit -> {
            ctx.remind("reset", Duration.ofDays(1), Counter.Reset) // replaces the last one
            ctx.reply(message, visits.count + 1)
            Visits(visits.count + 1)
        }
        is Counter.Reset -> Visits()
    }
