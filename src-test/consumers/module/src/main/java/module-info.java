module com.example {
    requires io.paddock.client;
}
