#pragma once

#include "views/common/theme/theme.h"

#include <QPointer>
#include <QWidget>

namespace lightcone::panels::stepping {

/// The scrolled content of the list of choices. It paints the background of the selected line, and
/// in a presentation, the preview in the gap below that line.
class ListContent final : public QWidget
{
public:
    struct Highlight
    {
        QPointer<QWidget> line{}; ///< nullptr for no highlight
        int gap = 0; ///< the height for the preview
        int indent = 0;
        QString preview{};
        render::ColorRole color = render::ColorRole::Muted;
    };

    ListContent(const common::theme::Theme& theme, QWidget* parent);

    [[nodiscard]] int previewHeight() const;
    void setHighlight(Highlight highlight);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] QFont previewFont() const;

    const common::theme::Theme& m_theme;
    Highlight m_highlight;
};

} // namespace lightcone::panels::stepping
