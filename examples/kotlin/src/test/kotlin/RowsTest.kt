package com.example.theatre

import dev.talma.Actor
import dev.talma.ActorSystem
import dev.talma.ActorType
import dev.talma.Context
import dev.talma.Request
import dev.talma.codec.KnownAs
import dev.talma.durable.Rows
import dev.talma.store.MemoryStore
import java.time.Duration
import java.util.UUID
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

/** Kotlin's classes as the values of rows. */
class RowsTest {
    data class Seat(var guest: String)

    @KnownAs("Seat") data class SeatWithCode(var guest: String, val code: UUID = UUID.randomUUID())

    data object Run : Request<Run, String>

    private val store = MemoryStore()

    /** Runs code as the only message of a new system. */
    private fun run(rows: Rows<*>, code: (Context<Run>) -> Any): String {
        val actor = { _: String ->
            Actor.stateful<Run, Int>({ 0 }) { state, run, ctx ->
                ctx.reply(run, code(ctx).toString())
                state
            }
        }
        val type = ActorType.of("hall", Run::class.java, actor).withState(Int::class.java).durable().withRows(rows)
        return ActorSystem.create("theatre") { it.withStore(store) }.use { it.actor(type, "main").ask(Run, Duration.ofSeconds(30)) }
    }

    @Test
    fun `a changed property and a random default are stored`() {
        val seats = Rows.of("seats", Seat::class.java)
        run(seats) { it.rows(seats).put("A1", Seat("Ann")) }
        run(seats) {
            val seat = it.rows(seats).get("A1").orElseThrow()
            seat.guest = "Bob"
            it.rows(seats).put("A1", seat)
        }

        val withCodes = Rows.of("seats", SeatWithCode::class.java)
        val code = run(withCodes) { it.rows(withCodes).get("A1").orElseThrow().code }
        assertEquals("SeatWithCode(guest=Bob, code=$code)", run(withCodes) { it.rows(withCodes).get("A1").orElseThrow() })
    }

    @Test
    fun `a primitive class stands for its box`() {
        val counts = Rows.of("counts", Int::class.java)
        run(counts) { it.rows(counts).put("a", 1) }
        assertEquals("{a=1}", run(counts) { it.rows(counts).after("", 10) })
    }
}
