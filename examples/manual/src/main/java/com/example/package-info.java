/// The programs of the manual that have several files, or run in several processes.
@NullMarked
package com.example;

import org.jspecify.annotations.NullMarked;
