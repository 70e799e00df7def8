/// Random transfers between durable actors, on the real runtime, under random faults.
package dev.talma.durable.bank;
