package org.example.shop;

import org.springframework.data.repository.CrudRepository;

interface Sales extends CrudRepository<Sale, Long> {}
