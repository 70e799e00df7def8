package com.example.theatre

import dev.talma.Actor
import dev.talma.ActorType
import dev.talma.Request
import dev.talma.codec.JsonTranslator
import dev.talma.codec.KnownAs
import dev.talma.codec.format.types.ByteInput
import dev.talma.codec.format.types.ByteOutput
import dev.talma.codec.format.wire.SerializableTypeRegistry
import java.lang.reflect.Proxy
import java.util.UUID
import kotlin.properties.Delegates
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds
import kotlin.time.Instant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertSame
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** Kotlin's classes in a store and on the wire. Versions of one class share a name through [KnownAs]. */
@OptIn(ExperimentalUuidApi::class)
class ClassesTest {
    @JvmInline value class Cents(val value: Long = 0) {
        init {
            require(value >= 0) { "negative" }
        }
    }
    @JvmInline value class Prices(val all: List<Cents>)
    @JvmInline private value class Note(val text: String?)
    private data class Values(val a: Cents, val b: Cents?, val c: Guest?, val d: Map<Guest, Prices>, val e: Note = Note(""))
    data class Library(val a: Duration, val b: UInt, val c: Pair<String, Int?>, val d: Instant, val e: Uuid)

    @Test
    fun `value classes are stored as their values`() {
        val values = Values(Cents(1), Cents(2), null, mapOf(Guest("a") to Prices(listOf(Cents(3)))), Note(null))
        assertEquals("""{"a":1,"b":2,"c":null,"d":{"a":[3]},"e":{"text":null}}""", json(values))
        assertBecomes(values, values)
        assertEquals(Note(""), (stored(Values::class.java).readState("""{"a":1}""") as Values).e)
        assertFails("negative") { stored(Cents::class.java).readState("-1") }
        val library = Library(90.seconds, UInt.MAX_VALUE, "a" to null, Instant.fromEpochSeconds(0), Uuid.NIL)
        assertTrue(json(library).startsWith("""{"a":"PT1M30S","b":4294967295,"""))
        assertBecomes(library, library)
    }

    sealed interface Payment<out T> {
        object None : Payment<Nothing>
        data class Some<T>(val value: T) : Payment<T>
        @JvmInline value class Card(val number: String) : Payment<Nothing>
        enum class Cash : Payment<Nothing> { COINS { override fun toString() = "coins" } }
    }
    data class Payments(val all: List<Payment<Guest?>>, val answer: Answer)
    sealed class Query(open val user: String) : Request<Query, Cents> {
        val id: UUID = UUID.randomUUID()
        data class Balance(override val user: String) : Query(user)
    }

    @Test
    fun `sealed types keep their objects, inherited properties and replies`() {
        val all = listOf(Payment.None, Payment.Some(Guest("a")), Payment.Some(null), Payment.Card("1"), Payment.Cash.COINS)
        assertBecomes(Payments(all, Answer.SoldOut), Payments(all, Answer.SoldOut))
        copies(Unit).forEach { assertSame(Unit, it) }
        val query = Query.Balance("a")
        copies(query).forEach { assertEquals(query.id, it.id) }
        assertEquals("5", stored(Unit::class.java).writeReply(query, Cents(5)))
    }

    data class Diary(val lines: MutableList<String> = mutableListOf()) {
        init {
            lines.add("created")
        }
    }
    data class Shelf(val diaries: List<Diary>)

    @Test
    fun `an init that adds to a list of the constructor is refused`() {
        val empty = stored(Shelf::class.java).snapshot(Shelf(listOf()), false).orElseThrow()
        val why = runCatching { empty.next(Shelf(listOf(Diary()))) }.exceptionOrNull().toString()
        assertTrue("Diary changes its property lines" in why, why)
    }

    data class Basket(var owner: String, @Transient val cache: Any = "new") {
        val lines = mutableMapOf<String, MutableList<Int>>()
        lateinit var late: String
        val initial by lazy { owner.first() }
        val size get() = lines.size
    }
    class Doubled(value: Int) {
        val value = 2 * value
    }

    @Test
    fun `properties with a backing field are stored, and stay mutable`() {
        val basket = Basket("a", "old").apply { lines["tea"] = mutableListOf(1) }
        assertEquals("""{"owner":"a","late":null,"lines":{"tea":[1]}}""", json(basket))
        for (copy in copies(basket)) {
            copy.lines.getValue("tea") += 2
            assertEquals(mapOf("tea" to listOf(1, 2)) to "new", copy.lines to copy.cache)
        }
        copies(Doubled(1)).forEach { assertEquals(2, it.value) }
        val snapshot = stored(Basket::class.java).snapshot(basket, false).get()
        assertFalse(snapshot.hasChanged())
        basket.owner = "b"
        assertTrue(snapshot.hasChanged())
        assertEquals("a", (snapshot.restored().state() as Basket).owner)
    }

    class Backed {
        val own = mutableListOf<Int>()
        val shown: List<Int> = own
    }
    data class Viewing(val all: MutableMap<Int, Int>) {
        val keys = all.keys
    }

    @Test
    fun `a shared collection stays shared, and a view is refused`() {
        copies(Backed().apply { own += 1 }).forEach { assertEquals(listOf(1, 2), it.apply { own += 2 }.shown) }
        assertFails("Write get()") { copies(Viewing(mutableMapOf())) }
    }

    data class Gaps(val all: Map<String, MutableList<Guest?>?>)

    @Test
    fun `elements are null where their type allows it`() {
        val gaps = Gaps(mapOf("a" to mutableListOf(null, Guest("x")), "b" to null))
        assertEquals("""{"all":{"a":[null,"x"],"b":null}}""", json(gaps))
        assertBecomes(gaps, gaps)
        val snapshot = stored(Gaps::class.java).snapshot(gaps, false).get()
        assertFalse(snapshot.hasChanged())
        gaps.all["a"]?.add(null)
        assertTrue(snapshot.hasChanged())
    }

    data class Old(val name: String)
    @KnownAs("Old") data class Grown(val limit: Int = 7, val name: String, val label: String = "$name!", val age: Int?, val fee: Cents = Cents(3), val zero: Int)
    @KnownAs("Old") data class Renamed(@KnownAs("name") val guest: Guest)
    @KnownAs("Old") data class Secondary(val name: String, val length: Int) {
        constructor(name: String) : this(name, name.length)
    }
    @KnownAs("Old") data class Nullable(val name: String?)
    @KnownAs("Old") data class Required(val name: String, val city: String)
    @KnownAs("Old") data class Ambiguous(val title: String = "")

    @Test
    fun `older data get the default values`() {
        assertBecomes(Old("a"), Grown(7, "a", "a!", null, Cents(3), 0))
        assertBecomes(Grown(name = "a", age = 1, zero = 2), Old("a"))
        assertBecomes(Old("a"), Renamed(Guest("a")))
        assertBecomes(Old("abc"), Secondary("abc", 3))
        assertBecomes(Old("a"), Nullable("a"))
    }

    @Test
    fun `changes that would lose data are refused`() {
        for (pass in listOf(::throughStore, ::throughWire)) {
            assertFails("a default value") { pass(Old("a"), Required::class.java) }
            assertFails("@KnownAs") { pass(Old("a"), Ambiguous::class.java) }
            assertFails("nullable") { pass(Nullable(null), Old::class.java) }
        }
    }

    @Test
    fun `older classes keep the properties of newer ones`() {
        val old = stored(Old::class.java)
        val loaded = old.withHistory(listOf(old.schema(), stored(Secondary::class.java).schema())).loadState(json(Secondary("a")))
        assertEquals("""{"name":"b","length":1}""", loaded.writer().write(Old("b")).text())
    }

    data class Purse(val coins: Cents)

    @KnownAs("Purse") data class SplitPurse(var coins: Cents, val earned: Cents = Cents(), val level: Int = 1) {
        init {
            coins = earned
        }
    }

    @KnownAs("Purse") data class MovedPurse(var coins: Cents, val earned: Cents = coins, val level: Int = 1) {
        init {
            coins = Cents()
        }
    }

    @KnownAs("Purse") data class CopiedPurse(val coins: Cents, val earned: Cents = coins, val level: Int = 1)

    @Test
    fun `a default may copy a stored value but an init block must not change it`() {
        assertFails("stored value of coins") { throughStore(Purse(Cents(120)), SplitPurse::class.java) }
        assertFails("stored value of coins") { throughStore(Purse(Cents(120)), MovedPurse::class.java) }
        assertEquals(Cents(120), (throughStore(Purse(Cents(120)), CopiedPurse::class.java) as CopiedPurse).earned)
    }

    object Shared {
        var count = 0
    }
    class Delegating {
        var count: Int by Delegates.notNull()
    }
    inner class Inner(val count: Int)
    open class Open(private val count: Int)
    data class Hiding(val count: Int) : Open(1)
    class Names : MutableList<String> by mutableListOf()

    @Test
    fun `classes that are more than their properties are refused`() {
        assertFails("has the variable count") { stored(Shared::class.java) }
        assertFails("has a delegate") { stored(Delegating::class.java) }
        assertFails("has a delegate") { stored(Names::class.java) }
        assertFails("both have a property count") { stored(Hiding::class.java) }
        assertFails("neither inner nor local") { stored(Inner::class.java) }
        assertFails("Make it a data class") { stored(Open::class.java) }
    }

    private inline fun <reified T> unused() =
        Proxy.newProxyInstance(javaClass.classLoader, arrayOf(T::class.java)) { _, _, _ -> error("unused") } as T

    private fun stored(state: Class<*>) =
        JsonTranslator.of(ActorType.of("test", Query::class.java) { -> Actor { _, _ -> } }.withState(state), unused())

    private fun json(value: Any) = stored(value.javaClass).writeState(value)

    private fun throughStore(value: Any, next: Class<*>): Any {
        val reader = stored(next).withHistory(listOf(stored(value.javaClass).schema()))
        reader.refusal().ifPresent { error(it.reason()) }
        return reader.loadState(json(value)).state()
    }

    private fun throughWire(value: Any, next: Class<*>): Any {
        val (from, to) = listOf(value.javaClass, next).map { SerializableTypeRegistry.of(listOf(it)) }
        val out = ByteOutput(10_000)
        from.peer(to.table(), "reader").write(value, out, unused())
        return to.peer(from.table(), "writer").read(ByteInput.of(out.toBytes()), unused())
    }

    private fun <T : Any> copies(value: T) =
        listOf(throughStore(value, value.javaClass), throughWire(value, value.javaClass)).map(value.javaClass::cast)

    private fun assertBecomes(value: Any, expected: Any) {
        assertEquals(expected, throughStore(value, expected.javaClass))
        assertEquals(expected, throughWire(value, expected.javaClass))
    }

    private fun assertFails(part: String, call: () -> Any) {
        val outcome = runCatching(call)
        assertTrue(part in outcome.exceptionOrNull()?.message.orEmpty(), "$outcome")
    }
}
