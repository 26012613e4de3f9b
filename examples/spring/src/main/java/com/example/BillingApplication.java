package com.example;

import io.tidemark.client.TidemarkClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs {@link BillingListener} until the process is stopped. */
@SpringBootApplication
public class BillingApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(BillingApplication.class, arguments);
    }

    /** All listeners share one client. Spring closes it after it has stopped their consumers. */
    @Bean
    TidemarkClient tidemark(@Value("${tidemark.servers}") String[] servers) {
        return TidemarkClient.builder().servers(servers).resendUnknown(true).build();
    }
}
