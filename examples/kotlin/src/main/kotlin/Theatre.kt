package com.example.theatre

import dev.talma.ActorSystem
import dev.talma.ActorType
import dev.talma.Context
import dev.talma.Request
import dev.talma.store.Projection
import dev.talma.store.Stores
import dev.talma.workflow.WorkflowType
import java.nio.file.Path
import java.time.Duration
import javax.sql.DataSource
import org.sqlite.SQLiteDataSource

@JvmInline value class Guest(val name: String)

data class Seats(val capacity: Int = 2, val guests: List<Guest> = emptyList())

sealed interface Show {
    data class Reserve(val guest: Guest) : Show, Request<Show, Answer>
    data object Guests : Show, Request<Show, List<Guest>>
}

sealed interface Answer {
    data class Seat(val number: Int) : Answer
    data object SoldOut : Answer
}

data class Sold(val guest: Guest)

fun handle(seats: Seats, message: Show, ctx: Context<Show>): Seats {
    when (message) {
        is Show.Guests -> ctx.reply(message, seats.guests)
        is Show.Reserve if seats.guests.size == seats.capacity -> ctx.reply(message, Answer.SoldOut)
        is Show.Reserve -> {
            ctx.emit(Sold(message.guest))
            ctx.reply(message, Answer.Seat(seats.guests.size + 1))
            return seats.copy(guests = seats.guests + message.guest)
        }
    }
    return seats
}

val SHOW: ActorType<Show> =
    ActorType.stateful("show", Show::class.java, Seats::class.java, { -> Seats() }, ::handle)
        .durable()
        .withEvents(Sold::class.java)

data class Order(val show: String, val guest: Guest, val mail: String? = null)

val BOOKING: WorkflowType<Order, Answer> =
    WorkflowType.resilient("booking", Order::class.java, Answer::class.java) { order, flow ->
        val answer = flow.ask("reserve", SHOW, order.show, Show.Reserve(order.guest))
        if (order.mail != null) flow.run("mail") { _ -> println("to ${order.mail}: $answer") }
        answer
    }

fun sales(reports: DataSource) =
    Projection.sql("sales", SHOW, Sold::class.java, reports) { event, connection ->
        connection.prepareStatement("insert into sale values (?)").use {
            it.setString(1, event.value().guest.name)
            it.executeUpdate()
        }
    }

/** Books a seat in a system of its own, so each call goes on from the files in [folder]. */
fun book(folder: Path, guest: Guest): String {
    val reports = SQLiteDataSource().apply { url = "jdbc:sqlite:${folder.resolve("reports.db")}" }
    reports.connection.use { it.createStatement().execute("create table if not exists sale (guest text)") }
    val sales = sales(reports)
    val patience = Duration.ofSeconds(30)
    ActorSystem.create("theatre") {
        it.withStore(Stores.sqlite(folder.resolve("theatre.db"))).withTypes(SHOW, BOOKING.actors(), sales.actors())
    }.use { system ->
        val booking = BOOKING.on(system, guest.name)
        booking.start(Order("hamlet", guest, "${guest.name}@example.com"))
        val answer = booking.result(patience)
        sales.awaitCurrent(system, patience)
        reports.connection.use {
            val sold = it.createStatement().executeQuery("select count(*) from sale").apply { next() }.getInt(1)
            return "$answer, $sold sold"
        }
    }
}

fun main(guests: Array<String>) = guests.forEach { println(book(Path.of("."), Guest(it))) }
