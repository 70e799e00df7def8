/// The service of `docs/manual/one-page.md`.
@NullMarked
package com.example.tickets;

import org.jspecify.annotations.NullMarked;
