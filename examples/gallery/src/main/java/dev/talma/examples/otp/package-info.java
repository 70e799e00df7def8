/// Examples of the OTP behaviours: servers, supervisors, registries, tasks and agents.
@NullMarked
package dev.talma.examples.otp;

import org.jspecify.annotations.NullMarked;
