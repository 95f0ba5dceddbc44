#pragma once

#include "views/common/theme/theme.h"

#include <QLabel>

#include <utility>
#include <vector>

namespace lightcone::panels::stepping {

/// Returns the text and the font size for one line. A sentence that does not fit at any size loses
/// its last clauses, so that it does not end within a word.
std::pair<QString, double> fitIntoOneLine(const common::theme::Theme& theme, const QString& text,
                                          int width);

/// A label whose height does not depend on its text, so that nothing beside the label moves. The
/// text wraps, and ends with … where the height ends. The tooltip has the whole text.
class FixedText final : public QLabel
{
public:
    struct Paragraph
    {
        QString text;
        render::ColorRole color = render::ColorRole::Text;
        render::Typeface face = render::Typeface::Ui;
        double size = common::theme::FontSize::body;
        int maxLines = 99;
        bool isLink = false;
    };

    FixedText(const common::theme::Theme& theme, QWidget* parent);

    void setParagraphs(std::vector<Paragraph> paragraphs);

    /// Returns the height of a line of that size.
    [[nodiscard]] int lineHeight(double size) const;
    /// Returns how many lines the paragraph needs.
    [[nodiscard]] int lineCountOf(const Paragraph& paragraph) const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QStringList linesOf(const Paragraph& paragraph, int maxLines) const;
    void refresh();

    const common::theme::Theme& m_theme;
    std::vector<Paragraph> m_paragraphs;
};

} // namespace lightcone::panels::stepping
