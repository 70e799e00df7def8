/// The promises of workflows.
package dev.talma.workflows;
