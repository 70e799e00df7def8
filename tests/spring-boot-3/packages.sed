# The packages of Spring Boot 4 that the tests name, and their names in 3.5.
s/boot\.health\.(contributor|actuate\.endpoint)\./boot.actuate.health./
s/boot\.jdbc\.autoconfigure\./boot.autoconfigure.jdbc./
s/boot\.webflux\.autoconfigure\./boot.autoconfigure.web.reactive./
s/boot\.webmvc\.test\.autoconfigure\./boot.test.autoconfigure.web.servlet./
s/tools\.jackson\.databind\./com.fasterxml.jackson.databind./
