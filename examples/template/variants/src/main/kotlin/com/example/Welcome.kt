package com.example

import dev.talma.Done
import dev.talma.workflow.Workflow
import dev.talma.workflow.WorkflowType
import java.time.Duration
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking

/** A workflow: it calls other services, and resumes after a crash. */
val WELCOME: WorkflowType<String, Done> =
    WorkflowType.resilient("welcome", String::class.java, Done::class.java, ::welcome)

private fun welcome(address: String, flow: Workflow): Done {
    flow.run("greeting") { key -> runBlocking { mail(address, "Welcome", key) } }
    flow.sleep("first day", Duration.ofDays(1))
    flow.run("tips") { key -> runBlocking { mail(address, "Three tips", key) } }
    return Done.DONE
}

/** A step can run twice. A real service uses the key to send the mail once. */
private suspend fun mail(address: String, subject: String, key: String) {
    delay(10) // stands for the call of a client
    println("Mail to $address: $subject (key $key)")
}
