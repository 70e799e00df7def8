package com.example.theatre

import dev.talma.Actor
import dev.talma.ActorSystem
import dev.talma.ActorType
import dev.talma.Context
import dev.talma.Request
import dev.talma.cluster.DevelopmentCluster
import dev.talma.store.Stores
import dev.talma.workflow.Limit
import dev.talma.workflow.StepOptions
import dev.talma.workflow.WorkflowFailedException
import dev.talma.workflow.WorkflowType
import java.nio.file.Path
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList
import kotlin.random.Random
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

class TheatreTest {
    @TempDir lateinit var folder: Path

    data object Next : Request<Next, Int>

    class Tally {
        var count = 0
    }

    private val tally =
        ActorType.of("tally", Next::class.java) { ->
            Actor.stateful({ Tally() }) { tally: Tally, next: Next, ctx: Context<Next> ->
                tally.also { ctx.reply(next, ++it.count) }
            }
        }.withState(Tally::class.java)

    @Test
    fun `actor, workflow and projection go on after a restart`() {
        assertEquals(
            listOf("Seat(number=1), 1 sold", "Seat(number=2), 2 sold", "Seat(number=1), 2 sold", "SoldOut, 2 sold"),
            listOf("a", "b", "a", "c").map { book(folder, Guest(it)) },
        )
    }

    @Test
    fun `step with a limit has an undo`() {
        val calls = CopyOnWriteArrayList<String>()
        val bank = Limit.of("bank").withMaxRunning(1)
        val payment =
            WorkflowType.resilient("payment", String::class.java, String::class.java) { _, flow ->
                flow.run("charge", { _ -> calls.add("charge") },
                    StepOptions.limit<Any>(bank).withUndo { _, _ -> calls.add("refund") })
                flow.step("book", String::class.java, { _ -> "room" },
                    StepOptions.limit<Any>(bank).withUndo { _, room -> calls.add(room.get().uppercase()) })
                throw WorkflowFailedException("sold out")
            }
        ActorSystem.create("shop") { it.withStore(Stores.sqlite(folder.resolve("shop.db"))).withTypes(payment.actors(), bank.actors()) }.use { system ->
            val order = payment.on(system, "4711").start("tea")
            assertThrows(WorkflowFailedException::class.java) { order.result(Duration.ofSeconds(30)) }
            assertEquals(listOf("charge", "ROOM", "refund"), calls)
        }
    }

    @Test
    fun `variables, primitive classes and Unit are stored`() {
        val durable = tally.durable()
        val counter =
            ActorType.of("counter", Next::class.java) { ->
                Actor<Next> { mailbox, ctx ->
                    for (next in mailbox) {
                        val count = ctx.saved(Int::class.java).orElse(0) + 1
                        ctx.save(count)
                        ctx.reply(next, count)
                    }
                }
            }.withState(Int::class.java).durable()
        val sum =
            WorkflowType.resilient("sum", Unit::class.java, Int::class.java) { _, flow ->
                flow.progress(50)
                flow.step("one", Int::class.java) { 1 } + flow.receive(Int::class.java, Duration.ofDays(1)).get()
            }.withMessages(Int::class.java).withProgress(Int::class.java)
        for (round in 1..2) {
            ActorSystem.create("test") {
                it.withStore(Stores.sqlite(folder.resolve("db"))).withTypes(durable, counter, sum.actors())
            }.use {
                assertEquals(round, it.actor(durable, "a").ask(Next))
                assertEquals(round, it.actor(counter, "a").ask(Next))
                val flow = sum.on(it, "run-$round")
                flow.start(Unit)
                flow.deliver("two", 2)
                assertEquals(3, flow.result(Duration.ofSeconds(20)))
                assertEquals(50, flow.progress(Int::class.java).get())
            }
        }
    }

    data class Drawn(val count: Int = 0, val lot: Int = Random.nextInt())

    @Test
    fun `a default value that a caller has seen is stored`() {
        val drawn =
            ActorType.of("tally", Next::class.java) { ->
                Actor.stateful({ Drawn() }) { drawn: Drawn, next: Next, ctx: Context<Next> ->
                    drawn.also { ctx.reply(next, it.lot) }
                }
            }.withState(Drawn::class.java)
        val replies =
            listOf(tally, drawn, drawn).map { type ->
                ActorSystem.create("test") { it.withStore(Stores.sqlite(folder.resolve("db"))) }
                    .use { it.actor(type.durable(), "a").ask(Next) }
            }
        assertEquals(replies[1], replies[2])
    }

    @Test
    @Tag("long")
    fun `messages and states pass between nodes`() {
        DevelopmentCluster.start(2, tally).use { cluster ->
            val names = (1..20).map { "tally-$it" }
            val staying = cluster.node(0)
            names.forEach { assertEquals(1, staying.actor(tally, it).ask(Next, Duration.ofSeconds(20))) }
            cluster.leave(cluster.node(1))
            names.forEach { assertEquals(2, staying.actor(tally, it).ask(Next, Duration.ofSeconds(20))) }
        }
    }
}
