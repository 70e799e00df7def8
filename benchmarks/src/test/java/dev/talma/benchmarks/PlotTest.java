package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

final class PlotTest {
  private static final Machine MACHINE =
      new Machine(
          "today", "25", "Fast & Small <1>", 2, "Linux", new WakeUp(5, 0.2), Optional.empty());

  private static String report(Line line, Map<Side, Cell> cells) {
    return JsonReport.of(
        MACHINE,
        Effort.QUICK,
        Options.parse().forks(),
        List.of(new Measurement.Result(line, cells)));
  }

  private static Cell measured(double value) {
    return new Cell.Measured(List.of(new Sample(value, false)));
  }

  @Test
  void plotShowsBothStylesOfReport() throws Exception {
    var line = ScaleRow.row().lines().getFirst();
    var json = report(line, Map.of(Side.HANDLER, measured(80), Side.LOOP, measured(320)));
    var svg =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(Plot.of(json).svg())));
    assertEquals(2, svg.getElementsByTagName("polyline").getLength());
    assertEquals(2, svg.getElementsByTagName("circle").getLength());
  }

  private static String bars(String unit, String query) throws XPathExpressionException {
    var json =
        report(
            Line.of("heap", "heap", unit),
            Map.of(Side.HANDLER, measured(80), Side.PEKKO, measured(320)));
    var svg =
        new BarPlot("title", PublishedTables.messages(), List.of("heap")).svg(new Report(json));
    return XPathFactory.newDefaultInstance()
        .newXPath()
        .evaluate(query, new InputSource(new StringReader(svg)));
  }

  @Test
  void barsAreProportionalToTheirFigures() throws Exception {
    String ratio = "//*[@fill='var(--orange)']/@width div //*[@fill='var(--blue)']/@width";
    assertEquals(4, Double.parseDouble(bars("ns", ratio)), 0.1);
  }

  @Test
  void panelSaysWhichDirectionIsBetterAndMarksTheBestFigure() throws Exception {
    String query = "concat(//text()[contains(., 'better')], ': ', //*[@class='strong'][last()])";
    assertEquals("ns, lower is better: 80", bars("ns", query));
    assertEquals("per second, higher is better: 320", bars("1/s", query));
  }

  @Test
  void reportWithoutScaleIsRefused() {
    var json = report(Line.of("ring", "ring", "ns"), Map.of(Side.HANDLER, measured(80)));
    assertThrows(Options.UsageException.class, () -> Plot.of(json));
  }
}
