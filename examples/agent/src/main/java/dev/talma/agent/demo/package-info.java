/// Runs the agent without a provider. A real service needs nothing of this package.
@NullMarked
package dev.talma.agent.demo;

import org.jspecify.annotations.NullMarked;
