package io.tidemark.core.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileBackedTest {

    @TempDir
    Path directory;

    Path file;
    FileBacked<String, IOException> text;
    boolean forbidden;

    @BeforeEach
    void read() throws Exception {
        file = Files.writeString(directory.resolve("file"), "one");
        text = FileBacked.read(List.of(file), this::content);
    }

    private String content() throws IOException {
        if (forbidden) {
            throw new IOException("forbidden");
        }
        return Files.readString(file);
    }

    @Test
    void unchangedFileIsReadOnce() throws Exception {
        assertThat(text.refresh()).isFalse();
        assertThat(text.current()).isEqualTo("one");
    }

    @Test
    void replacedFileIsReadDespiteTheSameModificationTime() throws Exception {
        FileTime modified = Files.getLastModifiedTime(file);
        Path next = Files.writeString(directory.resolve("next"), "two");
        Files.setLastModifiedTime(next, modified);
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(text.refresh()).isTrue();
        assertThat(text.current()).isEqualTo("two");
    }

    @Test
    void unreadableFileIsReportedOnceAndChangesNothing() throws Exception {
        Files.delete(file);

        assertThatThrownBy(text::refresh).hasMessage(file.toString());
        assertThat(text.refresh()).isFalse();
        assertThat(text.current()).isEqualTo("one");

        assertThat(text.problem()).contains(file.toString());

        Files.writeString(file, "three");
        assertThat(text.refresh()).isTrue();
        assertThat(text.current()).isEqualTo("three");
        assertThat(text.problem()).isEmpty();
    }

    @Test
    void unreadableFileIsRetriedEvenIfUnchanged() throws Exception {
        Files.writeString(file, "four");
        forbidden = true;
        assertThatThrownBy(text::refresh).hasMessage("forbidden");

        forbidden = false;

        assertThat(text.refresh()).isTrue();
        assertThat(text.current()).isEqualTo("four");
    }
}
