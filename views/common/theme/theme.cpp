#include "views/common/theme/theme.h"

#include "engine/core/check.h"
#include "views/common/theme/icon.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QFontDatabase>
#include <QFontMetricsF>
#include <QGuiApplication>
#include <QLabel>
#include <QProxyStyle>
#include <QRegularExpression>
#include <QScreen>

#include <unordered_map>

namespace lightcone::common::theme {
namespace {

using render::ColorRole;

/// Makes plain text the default for labels. Qt otherwise guesses whether a label's text is HTML,
/// also in its own dialogs, and could interpret user-supplied text as markup. Tooltips use
/// plainTooltip() instead.
class PlainLabelStyle final : public QProxyStyle
{
public:
    PlainLabelStyle()
        : QProxyStyle(QStringLiteral("Fusion"))
    {
    }

    using QProxyStyle::polish;
    void polish(QWidget* widget) override
    {
        auto* label = qobject_cast<QLabel*>(widget);
        if (label != nullptr && label->textFormat() == Qt::AutoText
            && label->windowType() != Qt::ToolTip) {
            label->setTextFormat(Qt::PlainText);
        }
        QProxyStyle::polish(widget);
    }
};
using render::Typeface;

QByteArray resource(const QString& path)
{
    QFile file(path);
    const bool opened = file.open(QIODevice::ReadOnly);
    check(opened, "a resource that the program carries");
    return file.readAll();
}

/// Loads the fonts that are bundled with the release archive. Returns all font families, including
/// those of the system.
QStringList loadFontFamilies()
{
    const QDir folder(QCoreApplication::applicationDirPath()
                      + QStringLiteral("/../share/lightcone/fonts"));
    for (const auto& name : folder.entryList(QDir::Files)) {
        QFontDatabase::addApplicationFont(folder.filePath(name));
    }
    return QFontDatabase::families();
}

QStringList present(const QStringList& requested, const QString& otherwise)
{
    static const auto families = loadFontFamilies();
    QStringList found;
    for (const auto& family : requested) {
        if (families.contains(family)) {
            found << family;
        }
    }
    return found << otherwise;
}

// Converts pixels to points, because Qt accepts fractional font sizes only in points. Qt assumes 96
// dots per inch by default.
double pointsOf(double pixels)
{
    const auto* screen = QGuiApplication::primaryScreen();
    const double dpi = screen != nullptr ? screen->logicalDotsPerInchY() : 96.0;
    return pixels * 72.0 / dpi;
}

} // namespace

Theme::Theme(QObject* parent)
    : QObject(parent)
{
    const auto tokens = resource(QStringLiteral(":/theme/tokens.json"));
    for (const auto shade : {ColorScheme::Dark, ColorScheme::Light}) {
        auto palette = Palette::read(tokens, shade);
        check(palette.has_value(), "the theme's own tokens");
        m_palettes[static_cast<std::size_t>(shade)] = *palette;
    }
    const auto ui = QFontDatabase::systemFont(QFontDatabase::GeneralFont).family();
    const auto data = QFontDatabase::systemFont(QFontDatabase::FixedFont).family();
    const QString chinese = QStringLiteral("Noto Sans CJK SC");
    m_families[0] = present({QStringLiteral("Inter"), chinese}, ui);
    m_families[1] = present({QStringLiteral("JetBrains Mono"), chinese}, data);
    const auto window = QGuiApplication::palette().color(QPalette::Window);
    m_systemColorScheme = window.lightnessF() < 0.5F ? ColorScheme::Dark : ColorScheme::Light;
    resolveColorScheme();
}

void Theme::setMode(ThemeMode mode)
{
    if (m_mode != mode) {
        m_mode = mode;
        resolveColorScheme();
        restyleApplication();
        emit changed();
    }
}

void Theme::setSystemColorScheme(ColorScheme shade)
{
    m_systemColorScheme = shade;
    if (m_mode == ThemeMode::System && m_colorScheme != shade) {
        resolveColorScheme();
        restyleApplication();
        emit changed();
    }
}

void Theme::setReducedMotion(bool reduced)
{
    if (m_reducedMotion != reduced) {
        m_reducedMotion = reduced;
        restyleApplication();
        emit changed();
    }
}

void Theme::resolveColorScheme()
{
    switch (m_mode) {
    case ThemeMode::System:
        m_colorScheme = m_systemColorScheme;
        break;
    case ThemeMode::Dark:
        m_colorScheme = ColorScheme::Dark;
        break;
    case ThemeMode::Light:
        m_colorScheme = ColorScheme::Light;
        break;
    }
}

QColor Theme::colorOf(ColorRole color) const
{
    return m_palettes[static_cast<std::size_t>(m_colorScheme)].colorOf(color);
}

QColor Theme::colorOf(ColorRole color, double opacity) const
{
    auto result = colorOf(color);
    result.setAlphaF(static_cast<float>(opacity));
    return result;
}

QFont Theme::font(Typeface face, double pixels) const
{
    QFont font;
    font.setFamilies(m_families[face == Typeface::Data ? 1 : 0]);
    font.setPointSizeF(pointsOf(pixels));
    font.setWeight(face == Typeface::UiBold ? QFont::DemiBold : QFont::Normal);
    font.setHintingPreference(QFont::PreferNoHinting);
    // Ligatures merge "==", "<=" and "->" into one glyph, which hides what the user must type.
    // Scenario lines also appear in menus, hints and messages, so only large text keeps its
    // ligatures.
    if (face == Typeface::Data || pixels <= FontSize::body) {
        font.setStyleStrategy(QFont::PreferNoShaping);
    }
    return font;
}

QIcon Theme::icon(const QString& name, ColorRole color) const
{
    return tintedIcon(QStringLiteral(":/icons/") + name + QStringLiteral(".svg"), colorOf(color),
                      colorOf(ColorRole::Faint));
}

QPalette Theme::qtPalette() const
{
    QPalette palette;
    const auto set = [&](QPalette::ColorRole role, ColorRole color) {
        palette.setColor(role, colorOf(color));
    };
    set(QPalette::Window, ColorRole::Panel);
    set(QPalette::WindowText, ColorRole::Text);
    set(QPalette::Base, ColorRole::Panel);
    set(QPalette::AlternateBase, ColorRole::Raised);
    set(QPalette::ToolTipBase, ColorRole::Raised);
    set(QPalette::ToolTipText, ColorRole::Text);
    set(QPalette::PlaceholderText, ColorRole::Muted);
    set(QPalette::Text, ColorRole::Text);
    set(QPalette::Button, ColorRole::Raised);
    set(QPalette::ButtonText, ColorRole::Text);
    set(QPalette::BrightText, ColorRole::Bad);
    set(QPalette::Highlight, ColorRole::Selected);
    set(QPalette::HighlightedText, ColorRole::Text);
    set(QPalette::Link, ColorRole::Calm);
    set(QPalette::LinkVisited, ColorRole::Strong);
    set(QPalette::Light, ColorRole::Line);
    set(QPalette::Midlight, ColorRole::Line);
    set(QPalette::Mid, ColorRole::Line);
    set(QPalette::Dark, ColorRole::Line);
    set(QPalette::Shadow, ColorRole::Background);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
        palette.setColor(QPalette::Disabled, role, colorOf(ColorRole::Faint));
    }
    return palette;
}

// The style sheet uses tokens: @panel is a colour, @calm@20 is 20 % of it over the panel colour,
// and $12.5 is a font size in pixels.
QString Theme::styleSheet() const
{
    static const QRegularExpression comment(QStringLiteral("/\\*.*?\\*/"),
                                            QRegularExpression::DotMatchesEverythingOption);
    auto context = QString::fromUtf8(resource(QStringLiteral(":/theme/window.qss")));
    context.remove(comment);
    static const QRegularExpression token(
        QStringLiteral("@([a-z]+)(?:@([0-9]+))?|\\$([0-9.]*[0-9])"));
    QString result;
    qsizetype done = 0;
    for (auto each = token.globalMatch(context); each.hasNext();) {
        const auto match = each.next();
        result += QStringView(context).mid(done, match.capturedStart() - done);
        done = match.capturedEnd();
        if (match.hasCaptured(3)) {
            result +=
                QString::number(pointsOf(match.captured(3).toDouble())) + QStringLiteral("pt");
            continue;
        }
        bool known = false;
        for (int color = 0; color <= static_cast<int>(ColorRole::Busy) && !known; ++color) {
            if (Palette::tokenOf(static_cast<ColorRole>(color)) == match.captured(1)) {
                auto shown = colorOf(static_cast<ColorRole>(color));
                if (match.hasCaptured(2)) {
                    shown =
                        mix(colorOf(ColorRole::Panel), shown, match.captured(2).toDouble() / 100);
                }
                result += shown.name();
                known = true;
            }
        }
        check(known, "a token of the theme in window.qss");
    }
    result += QStringView(context).mid(done);
    return result;
}

void Theme::applyTo(QApplication& application)
{
    m_application = &application;
    QApplication::setStyle(new PlainLabelStyle);
    restyleApplication();
}

void Theme::restyleApplication()
{
    if (m_application == nullptr) {
        return;
    }
    // Clear the old style sheet first. Replacing it directly is six times slower, because Qt then
    // restyles each widget once for each of its ancestors.
    m_application->setStyleSheet({});
    QApplication::setFont(font(Typeface::Ui, FontSize::body));
    QApplication::setPalette(qtPalette());
    QApplication::setEffectEnabled(Qt::UI_AnimateMenu, false);
    QApplication::setEffectEnabled(Qt::UI_AnimateTooltip, !m_reducedMotion);
    m_application->setStyleSheet(styleSheet());
}

struct FontMeasure::FontCache
{
    explicit FontCache(const Theme& given)
    {
        for (std::size_t i = 0; i < fonts.size(); ++i) {
            fonts[i] = given.font(static_cast<Typeface>(i), FontSize::body);
        }
        pointsPerPixel = fonts[0].pointSizeF() / FontSize::body;
    }

    std::array<QFont, 3> fonts;
    double pointsPerPixel = 0.75;
    std::mutex mutex;

    struct CachedFont
    {
        QFontMetricsF metrics;
        /// Text widths are cached, because pictures measure the same words repeatedly.
        std::unordered_map<std::string, double> widths{};
    };
    static constexpr std::size_t maxCachedWidths = 4096;
    std::map<std::pair<Typeface, double>, CachedFont> faces;
};

FontMeasure::FontMeasure(const Theme& theme)
    : m_fontCache(std::make_unique<FontCache>(theme))
{
}

FontMeasure::~FontMeasure() = default;

double FontMeasure::width(const std::string& text, Typeface face, double size) const
{
    const std::scoped_lock lock(m_fontCache->mutex);
    auto found = m_fontCache->faces.find({face, size});
    if (found == m_fontCache->faces.end()) {
        auto font = m_fontCache->fonts[static_cast<std::size_t>(face)];
        font.setPointSizeF(size * m_fontCache->pointsPerPixel);
        found = m_fontCache->faces
                    .emplace(std::pair(face, size), FontCache::CachedFont{QFontMetricsF(font)})
                    .first;
    }
    auto& [metrics, widths] = found->second;
    const auto known = widths.find(text);
    if (known != widths.end()) {
        return known->second;
    }
    if (widths.size() >= FontCache::maxCachedWidths) {
        widths.clear();
    }
    return widths[text] = metrics.horizontalAdvance(QString::fromStdString(text));
}

} // namespace lightcone::common::theme
