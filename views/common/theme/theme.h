#pragma once

#include "engine/describe/facet.h"
#include "engine/render/drawing/drawing.h"
#include "views/common/theme/palette.h"

#include <QFont>
#include <QIcon>
#include <QObject>
#include <QPalette>
#include <QString>

#include <array>
#include <map>
#include <memory>
#include <mutex>

class QApplication;

namespace lightcone::common::theme {

/// The colour scheme that the user has chosen. System follows the desktop.
enum class ThemeMode : std::uint8_t { System, Dark, Light };

/// Font sizes in pixels.
struct FontSize
{
    static constexpr double tiny = 10.5;
    static constexpr double small = 11.5;
    static constexpr double body = 12.5;
    static constexpr double large = 14;
    static constexpr double title = 16;
};

/// Distances in pixels.
struct Space
{
    static constexpr int tight = 4;
    static constexpr int small = 8;
    static constexpr int medium = 12;
    static constexpr int wide = 16;
    static constexpr int section = 24;
};

/// The appearance of the program: colours, fonts, icons and the style sheet. All views share one
/// object and redraw on changed().
class Theme final : public QObject
{
    Q_OBJECT

public:
    explicit Theme(QObject* parent = nullptr);

    [[nodiscard]] ThemeMode mode() const { return m_mode; }
    void setMode(ThemeMode mode);

    /// Sets the scheme that ThemeMode::System selects.
    void setSystemColorScheme(ColorScheme shade);

    /// The colour scheme that the mode currently selects.
    [[nodiscard]] ColorScheme colorScheme() const { return m_colorScheme; }

    /// Whether to avoid animations.
    [[nodiscard]] bool reducedMotion() const { return m_reducedMotion; }
    void setReducedMotion(bool reduced);

    [[nodiscard]] QColor colorOf(render::ColorRole color) const;
    [[nodiscard]] QColor colorOf(render::ColorRole color, double opacity) const;

    /// Returns a font of the given size in pixels, with a Chinese font as fallback. Code and small
    /// text are drawn without ligatures.
    [[nodiscard]] QFont font(render::Typeface face, double pixels) const;

    /// Returns resources/icons/NAME.svg in the given colour, sharp at any scale, and grey if
    /// disabled. The icon is empty if there is no such file.
    [[nodiscard]] QIcon icon(const QString& name,
                             render::ColorRole color = render::ColorRole::Text) const;

    [[nodiscard]] QPalette qtPalette() const;
    [[nodiscard]] QString styleSheet() const;

    /// Applies style, palette, font and style sheet to the program, now and after each change.
    void applyTo(QApplication& application);

signals:
    void changed();

private:
    void resolveColorScheme();
    void restyleApplication();

    ThemeMode m_mode = ThemeMode::System;
    ColorScheme m_colorScheme = ColorScheme::Dark;
    ColorScheme m_systemColorScheme = ColorScheme::Dark;
    bool m_reducedMotion = false;
    std::array<Palette, 2> m_palettes;
    std::array<QStringList, 2> m_families; ///< font families for the interface and for data
    QApplication* m_application = nullptr;
};

/// Measures text with the theme's fonts. Thread-safe.
class FontMeasure final : public render::TextMeasure
{
public:
    explicit FontMeasure(const Theme& theme);
    ~FontMeasure() override;
    [[nodiscard]] double width(const std::string& text, render::Typeface face,
                               double size) const override;

private:
    struct FontCache;
    std::unique_ptr<FontCache> m_fontCache;
};

} // namespace lightcone::common::theme
