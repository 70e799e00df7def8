/// A gateway for devices that connect over TCP. `README.md` in this folder is its guide.
@NullMarked
package dev.talma.examples.practical.devices;

import org.jspecify.annotations.NullMarked;
