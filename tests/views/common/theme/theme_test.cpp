#include "views/common/theme/painter.h"
#include "views/common/theme/picture_file.h"
#include "views/common/theme/theme.h"

#include <QApplication>
#include <QGlyphRun>
#include <QImage>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QRawFont>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTextLayout>

#include <gtest/gtest.h>

namespace lightcone::common::theme {
namespace {

using render::ColorRole;
using render::Typeface;

TEST(Palette, NamesTheTokenThatIsMissing)
{
    const auto palette = Palette::read(R"({"dark": {"ground": "#0F131A"}})", ColorScheme::Dark);
    ASSERT_FALSE(palette.has_value());
    EXPECT_NE(palette.error().message.find("dark.panel"), std::string::npos);
}

TEST(Palette, ReportsInvalidJson)
{
    const auto palette = Palette::read("{", ColorScheme::Light);
    ASSERT_FALSE(palette.has_value());
    EXPECT_NE(palette.error().message.find("not valid JSON"), std::string::npos);
}

TEST(Palette, MixesAsATranslucentColourWould)
{
    EXPECT_EQ(mix(QColor("#000000"), QColor("#ffffff"), 0.5).red(), 128);
    EXPECT_NEAR(contrast(QColor("#000000"), QColor("#ffffff")), 21.0, 0.01);
    EXPECT_NEAR(contrast(QColor("#123456"), QColor("#123456")), 1.0, 0.001);
}

class Themed : public testing::TestWithParam<ThemeMode>
{
protected:
    Themed() { theme.setMode(GetParam()); }
    Theme theme;
};

// WCAG 2.1 AA: 4.5 for text of any size.
constexpr double readable = 4.5;

TEST_P(Themed, TextHasEnoughContrast)
{
    for (const auto color :
         {ColorRole::Text, ColorRole::Muted, ColorRole::Faint, ColorRole::Cursor, ColorRole::Calm,
          ColorRole::Good, ColorRole::Bad, ColorRole::Strong, ColorRole::Busy}) {
        for (const auto surface :
             {ColorRole::Background, ColorRole::Panel, ColorRole::Raised, ColorRole::Selected}) {
            EXPECT_GE(contrast(theme.colorOf(color), theme.colorOf(surface)), readable)
                << Palette::tokenOf(color).toStdString() << " on "
                << Palette::tokenOf(surface).toStdString();
        }
    }
    // Text on these fill colours, as in messages and the main button, uses the background colour.
    for (const auto fill : {ColorRole::Cursor, ColorRole::Calm, ColorRole::Good, ColorRole::Bad,
                            ColorRole::Strong, ColorRole::Busy}) {
        EXPECT_GE(contrast(theme.colorOf(ColorRole::Background), theme.colorOf(fill)), readable)
            << Palette::tokenOf(fill).toStdString();
    }
}

// Badges, changed fields and messages of the window have a tint of a colour as their background.
TEST_P(Themed, TextOnTintsHasEnoughContrast)
{
    const auto tinted = [&](ColorRole under, ColorRole over, double share) {
        return mix(theme.colorOf(under), theme.colorOf(over), share);
    };
    EXPECT_GE(
        contrast(theme.colorOf(ColorRole::Calm), tinted(ColorRole::Raised, ColorRole::Calm, 0.16)),
        readable);
    EXPECT_GE(contrast(theme.colorOf(ColorRole::Faint),
                       tinted(ColorRole::Raised, ColorRole::Faint, 0.16)),
              readable);
    for (const auto color : {ColorRole::Cursor, ColorRole::Muted}) {
        EXPECT_GE(contrast(theme.colorOf(color), tinted(ColorRole::Panel, ColorRole::Cursor, 0.13)),
                  readable);
    }
    for (const auto tint : {ColorRole::Calm, ColorRole::Good, ColorRole::Bad}) {
        EXPECT_GE(contrast(theme.colorOf(ColorRole::Text), tinted(ColorRole::Panel, tint, 0.2)),
                  readable);
        EXPECT_GE(contrast(theme.colorOf(ColorRole::Muted), tinted(ColorRole::Panel, tint, 0.15)),
                  readable);
    }
}

// Rules of the style sheet that set both colours.
TEST_P(Themed, StyleSheetHasEnoughContrast)
{
    static const QRegularExpression rule(QStringLiteral("([^{}]+)\\{([^{}]*)\\}"));
    static const QRegularExpression color(QStringLiteral("(?<![-\\w])color: (#\\w{6})"));
    static const QRegularExpression ground(QStringLiteral("(?<![-\\w])background: (#\\w{6})"));
    int pairs = 0;
    for (auto each = rule.globalMatch(theme.styleSheet()); each.hasNext();) {
        const auto found = each.next();
        const auto text = color.match(found.captured(2));
        const auto under = ground.match(found.captured(2));
        if (text.hasMatch() && under.hasMatch()) {
            EXPECT_GE(contrast(QColor(text.captured(1)), QColor(under.captured(1))), readable)
                << found.captured(1).trimmed().toStdString();
            ++pairs;
        }
    }
    EXPECT_GE(pairs, 5);
}

// WCAG 2.1 AA: graphical objects need a contrast ratio of 3.
TEST_P(Themed, OwnersStandOutAndDiffer)
{
    for (std::size_t i = 0; i < render::ownerColorCount; ++i) {
        const auto here = static_cast<ColorRole>(static_cast<std::size_t>(ColorRole::Owner0) + i);
        EXPECT_GE(contrast(theme.colorOf(here), theme.colorOf(ColorRole::Background)), 3.0) << i;
        for (std::size_t j = 0; j < i; ++j) {
            const auto other =
                static_cast<ColorRole>(static_cast<std::size_t>(ColorRole::Owner0) + j);
            EXPECT_NE(theme.colorOf(here), theme.colorOf(other));
        }
    }
}

TEST_P(Themed, StyleSheetHasNoTokenLeft)
{
    const auto context = theme.styleSheet();
    EXPECT_FALSE(context.contains('@'));
    EXPECT_FALSE(context.contains('$'));
    EXPECT_TRUE(context.contains(theme.colorOf(ColorRole::Panel).name()));
}

INSTANTIATE_TEST_SUITE_P(Shades, Themed, testing::Values(ThemeMode::Dark, ThemeMode::Light));

TEST(Theme, SaysWhenItChanges)
{
    Theme theme;
    theme.setMode(ThemeMode::Dark);
    const QSignalSpy spy(&theme, &Theme::changed);
    const auto before = theme.colorOf(ColorRole::Background);
    theme.setMode(ThemeMode::Light);
    EXPECT_EQ(spy.count(), 1);
    EXPECT_NE(theme.colorOf(ColorRole::Background), before);
    theme.setMode(ThemeMode::Light);
    EXPECT_EQ(spy.count(), 1);
}

TEST(Theme, OnlyTokensDefineColours)
{
    QFile context(QStringLiteral(":/theme/window.qss"));
    ASSERT_TRUE(context.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(context.readAll());
    static const QRegularExpression colour(
        QStringLiteral("#[0-9a-fA-F]{3,8}\\b|\\brgba?\\(|\\b(white|black|red|gray|grey)\\b"));
    const auto match = colour.match(text);
    EXPECT_FALSE(match.hasMatch()) << match.captured().toStdString();
}

TEST(Theme, MeasuresAsItsFontsDo)
{
    const Theme theme;
    const FontMeasure measure(theme);
    const auto narrow = measure.width("RequestVote", Typeface::Ui, 10.5);
    const auto wide = measure.width("RequestVote", Typeface::Ui, 16);
    EXPECT_GT(narrow, 20);
    EXPECT_NEAR(wide / narrow, 16 / 10.5, 0.1);
    const auto one = measure.width("i", Typeface::Data, 12.5);
    EXPECT_NEAR(measure.width("W", Typeface::Data, 12.5), one, 0.01);
}

/// Whether the font draws the text as one glyph for each character.
bool isDrawnAsTyped(const QFont& font, const QString& text)
{
    QTextLayout layout(text, font);
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    QList<quint32> drawn;
    for (const auto& run : layout.glyphRuns()) {
        drawn += run.glyphIndexes();
    }
    return drawn == QRawFont::fromFont(font).glyphIndexesForString(text);
}

TEST(Theme, CodeHasNoLigatures)
{
    const Theme theme;
    const auto data = theme.font(Typeface::Data, FontSize::title);
    const auto hint = theme.font(Typeface::Ui, FontSize::body);
    for (const auto* sign : {"==", "!=", "<=", ">=", "->", "&&", "||"}) {
        EXPECT_TRUE(isDrawnAsTyped(data, QString::fromLatin1(sign))) << sign;
        EXPECT_TRUE(isDrawnAsTyped(hint, QString::fromLatin1(sign))) << sign;
    }
}

TEST(Theme, WidgetsDrawCodeAsTyped)
{
    Theme theme;
    theme.applyTo(*static_cast<QApplication*>(QApplication::instance()));
    QLineEdit field;
    QLabel label;
    label.setFont(theme.font(Typeface::Data, FontSize::small));
    for (QWidget* each : {static_cast<QWidget*>(&field), static_cast<QWidget*>(&label)}) {
        each->ensurePolished(); // the style sheet sets sizes
        EXPECT_TRUE(isDrawnAsTyped(each->font(), QStringLiteral("n1 -> n2 == <=")));
    }
    static_cast<QApplication*>(QApplication::instance())->setStyleSheet({});
}

TEST(Theme, PicturesInSvgHaveNoLigatures)
{
    const Theme theme;
    const QTemporaryDir folder;
    const auto path = folder.filePath(QStringLiteral("code.svg"));
    const auto written = writePicture(path, QSizeF(200, 40), [&](QPainter& painter) {
        painter.setFont(theme.font(Typeface::Data, FontSize::body));
        painter.drawText(10, 20, QStringLiteral("term == 2"));
    });
    ASSERT_TRUE(written) << written.error().message;
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const auto svg = QString::fromUtf8(file.readAll());
    EXPECT_TRUE(svg.contains(QStringLiteral("<svg style=\"font-variant-ligatures:none\"")));
    EXPECT_TRUE(svg.contains(QStringLiteral("term == 2")));
}

TEST(Theme, PaintsARoundedBoxAsQtDoes)
{
    const Theme theme;
    Painter painter(theme);
    render::Drawing drawing;
    drawing.width = 200;
    drawing.height = 90;
    drawing.add(
        render::RectItem{{10, 12, 170, 60}, 9, {ColorRole::Calm}, true, {ColorRole::Bad, 2}, true});
    for (const double ratio : {1.0, 1.5, 2.0}) {
        const auto painted = painter.renderImage(drawing, ratio);
        auto plain = painted;
        plain.fill(theme.colorOf(ColorRole::Background));
        QPainter on(&plain);
        on.setRenderHint(QPainter::Antialiasing);
        on.setPen(QPen(theme.colorOf(ColorRole::Bad), 2));
        on.setBrush(theme.colorOf(ColorRole::Calm));
        on.drawRoundedRect(QRectF(10, 12, 170, 60), 9, 9);
        on.end();
        int maximum = 0;
        for (int y = 0; y < plain.height(); ++y) {
            for (int x = 0; x < plain.width(); ++x) {
                maximum = std::max(
                    maximum, std::abs(qGreen(plain.pixel(x, y)) - qGreen(painted.pixel(x, y))));
            }
        }
        EXPECT_LE(maximum, 8) << ratio;
    }
}

TEST(Theme, TintsIcons)
{
    Theme theme;
    theme.setMode(ThemeMode::Dark);
    const auto icon = theme.icon(QStringLiteral("play"), ColorRole::Cursor);
    ASSERT_FALSE(icon.isNull());
    const auto image = icon.pixmap(32, 32).toImage();
    bool tinted = false;
    for (int y = 0; y < image.height() && !tinted; ++y) {
        for (int x = 0; x < image.width() && !tinted; ++x) {
            tinted = image.pixelColor(x, y) == theme.colorOf(ColorRole::Cursor);
        }
    }
    EXPECT_TRUE(tinted);
    EXPECT_TRUE(theme.icon(QStringLiteral("no such icon")).isNull());
}

} // namespace
} // namespace lightcone::common::theme
