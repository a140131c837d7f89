package com.example;

import io.paddock.client.Client;
import io.paddock.client.recipes.Lock;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;

/** A web application that has one client from its start to its end. */
public class LedgerListener implements ServletContextListener {

    private Client client;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext context = event.getServletContext();
        client = Client.open(context.getInitParameter("servers"));
        try (Lock.Held held = new Lock(client, "/locks/ledger").acquire()) {
            context.setAttribute("held", held.isHeld());
            context.setAttribute("loader", Client.class.getClassLoader());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        client.close();
    }
}
