#pragma once

#include "engine/render/drawing/legend.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/theme.h"

#include <QWidget>

#include <memory>

namespace lightcone::panels::topology {

/// Explains the symbols in a protocol's topology. The legend is a separate widget in a
/// presentation, and otherwise pops up beside the topology.
class Legend final : public QWidget
{
    Q_OBJECT

public:
    explicit Legend(const common::theme::Theme& theme, QWidget* parent = nullptr);

    /// Explains the symbols of the run's protocol, except those that a lesson's staging hides.
    /// `scale` enlarges the samples and the text.
    void setProtocol(const trace::RunInfo& about, double scale = 1,
                     std::shared_ptr<const render::Staging> staging = {});

    [[nodiscard]] const render::Drawing& drawing() const { return m_drawing; }

    /// Returns the legend's texts in the window's language.
    static render::LegendTexts translatedTexts();

    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    void arrange();
    [[nodiscard]] render::Drawing drawingForWidth(int width) const;

    const common::theme::Theme& m_theme;
    std::unique_ptr<common::theme::Painter> m_painter;
    std::unique_ptr<common::theme::FontMeasure> m_measure;
    std::unique_ptr<trace::RunInfo> m_about;
    std::shared_ptr<const render::Staging> m_staging;
    std::vector<render::LegendEntry> m_entries;
    render::Drawing m_drawing;
    double m_scale = 1;
};

} // namespace lightcone::panels::topology
