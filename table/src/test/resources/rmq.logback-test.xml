<!-- RocketMQ's classes log to files under the user's home unless they find this. -->
<configuration>
    <root level="OFF"/>
</configuration>
