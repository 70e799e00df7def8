package com.example.theatre

import dev.talma.Actor
import dev.talma.ActorRef
import dev.talma.ActorSystem
import dev.talma.Context
import dev.talma.Handler
import dev.talma.Rejection
import dev.talma.Request
import dev.talma.RequestFailedException
import dev.talma.TaskResult
import dev.talma.cluster.DevelopmentCluster
import dev.talma.cluster.MemberEvent
import dev.talma.streams.ActorStream
import dev.talma.streams.Subscribe
import dev.talma.streams.Subscribers
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CountDownLatch
import java.util.concurrent.TimeUnit
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Test

/** The calls with which actors work together, from Kotlin. */
class CooperationTest {
    @Rejection sealed class No(override val message: String, override val cause: Throwable? = null) : RuntimeException()

    class SoldOut(val shows: List<String>, cause: Throwable) : No("no seat", cause)

    object Closed : No("closed") {
        private fun readResolve(): Any = Closed
    }

    sealed interface Stage

    data object FreeSeats : Stage, Request<Stage, Int>

    data class Book(val isOpen: Boolean) : Stage, Request<Stage, Int>

    data class Watch(val viewer: ActorRef<String>) : Stage, Subscribe<Stage, String> {
        override fun to() = viewer
    }

    private fun stage() = Actor.handler<Stage> {
        Handler { message, ctx ->
            when (message) {
                is FreeSeats -> ctx.reply(message, 7)
                is Book -> throw if (message.isOpen) SoldOut(listOf("hamlet"), IllegalStateException()) else Closed
                is Watch -> Subscribers.of(ctx, Watch::class.java).add(message, "curtain up")
            }
        }
    }

    /** Returns the first message of an actor that starts with this code. */
    private fun firstMessage(start: (Context<String>, ActorRef<Stage>) -> Unit): String =
        ActorSystem.create("theatre").use { system ->
            val stage = system.spawn(stage())
            val first = CompletableFuture<String>()
            system.spawn(
                Actor<String> { mailbox, ctx ->
                    start(ctx, stage)
                    first.complete(mailbox.take())
                }
            )
            first.get(30, TimeUnit.SECONDS)
        }

    @Test
    fun `an actor asks many actors`() {
        val replies = firstMessage { ctx, stage ->
            ctx.askAll(listOf("a", "b"), { stage }, FreeSeats, Duration.ofSeconds(30)) { it.replies().toString() }
        }
        assertEquals("{a=7, b=7}", replies)
    }

    @Test
    fun `an actor follows another actor`() {
        val event = firstMessage { ctx, stage ->
            ActorStream.of(ctx.system(), stage, ::Watch).subscribe(ctx, { "seen: $it" }, { "ended: $it" })
        }
        assertEquals("seen: curtain up", event)
    }

    @Test
    fun `background work ends at its timeout`() {
        val cause = firstMessage { ctx, _ ->
            ctx.async({ CountDownLatch(1).await() }, Duration.ofMillis(10)) {
                (it as TaskResult.Failure).cause().javaClass.simpleName
            }
        }
        assertEquals("TimeoutException", cause)
    }

    @Test
    fun `an offered actor of another node rejects with its own exceptions`() {
        DevelopmentCluster.start(2) { it.withMessages(Stage::class.java) }.use { cluster ->
            val (near, far) = cluster.nodes()
            val found = CompletableFuture<ActorRef<Stage>>()
            near.onMember(MemberEvent.Updated::class.java) { event ->
                near.at(event.member(), "stage", Stage::class.java).ifPresent { found.complete(it) }
            }
            far.offer("stage", Stage::class.java, far.spawn(stage()))
            val stage = found.get(30, TimeUnit.SECONDS)
            val soldOut = assertThrows(RequestFailedException::class.java) { stage.ask(Book(true)) }.cause as SoldOut
            assertEquals(listOf("hamlet"), soldOut.shows)
            assertEquals("no seat", soldOut.message)
            assertEquals(IllegalStateException::class.java, soldOut.cause?.javaClass)
            assertEquals(Closed, assertThrows(RequestFailedException::class.java) { stage.ask(Book(false)) }.cause)
        }
    }
}
