package io.tidemark.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The README, its translation and the measurements agree. */
class ReadmeTest {

    private static final Path TREE = Path.of("..");

    private final MarkdownPage english = MarkdownPage.read(TREE.resolve("README.md"));
    private final MarkdownPage chinese = MarkdownPage.read(TREE.resolve("README.zh-CN.md"));

    ReadmeTest() throws IOException {}

    @Test
    void translationHasTheSameCommands() {
        assertThat(chinese.commands()).isNotEmpty().isEqualTo(english.commands());
        assertThat(chinese.codeSpans()).containsExactlyInAnyOrderElementsOf(english.codeSpans());
    }

    @Test
    void translationHasTheSameFigures() {
        assertThat(chinese.figures()).isNotEmpty().containsExactlyInAnyOrderElementsOf(english.figures());
        assertThat(tableFigures(chinese)).isEqualTo(tableFigures(english));
    }

    @Test
    void translationLinksToTheSamePages() {
        assertThat(english.links().get(0)).isEqualTo("README.zh-CN.md");
        assertThat(chinese.links().get(0)).isEqualTo("README.md");
        assertThat(chinese.links().stream().skip(1).map(link -> link.replace(".zh-CN", "")))
                .isEqualTo(english.links().stream().skip(1).toList());
    }

    @Test
    void tableRepeatsTheMediansOfTheMeasurements() throws IOException {
        String measurements = MarkdownPage.read(TREE.resolve("docs/internals/measurements.md"))
                .text();
        MarkdownPage withoutRanges = new MarkdownPage(measurements.replaceAll("\\([\\d,]+ to [\\d,]+\\)", ""));

        assertThat(tableFigures(english)).isNotEmpty().isSubsetOf(tableFigures(withoutRanges));
    }

    private static List<List<String>> tableFigures(MarkdownPage page) {
        return page.text()
                .lines()
                .filter(line -> line.startsWith("|"))
                .map(row -> new MarkdownPage(row).figures())
                .filter(figures -> !figures.isEmpty())
                .toList();
    }

    @Test
    void translatedGuideHasTheSameCommandsAndFigures() throws IOException {
        MarkdownPage guide = MarkdownPage.read(TREE.resolve("docs/get-started.md"));
        MarkdownPage translation = MarkdownPage.read(TREE.resolve("docs/get-started.zh-CN.md"));

        assertThat(translation.commands()).isNotEmpty().isEqualTo(guide.commands());
        assertThat(translation.codeSpans()).containsExactlyInAnyOrderElementsOf(guide.codeSpans());
        assertThat(translation.figures()).containsExactlyInAnyOrderElementsOf(guide.figures());
    }
}
