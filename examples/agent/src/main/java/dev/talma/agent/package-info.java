/// A chat agent for a shop's support desk, which survives crashes and deploys.
@NullMarked
package dev.talma.agent;

import org.jspecify.annotations.NullMarked;
