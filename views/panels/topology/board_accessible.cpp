#include "views/panels/topology/board_accessible.h"

#include "views/panels/topology/board_view.h"

#include <QAccessibleWidget>

#include <algorithm>
#include <vector>

namespace lightcone::panels::topology {
namespace {

QString textInReadingOrder(const render::Drawing& drawing)
{
    std::vector<const render::TextItem*> texts;
    for (const auto& item : drawing.items) {
        if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
            texts.push_back(text);
        }
    }
    std::ranges::stable_sort(texts, {}, [](const auto* text) { return text->at.y; });
    QStringList rows;
    for (auto first = texts.begin(); first != texts.end();) {
        // Texts of different sizes in one row have slightly different baselines.
        const auto maxY = (*first)->at.y + (*first)->size / 2;
        const auto end = std::find_if(std::next(first), texts.end(),
                                      [&](const auto* text) { return text->at.y > maxY; });
        std::sort(first, end, [](const auto* a, const auto* b) { return a->at.x < b->at.x; });
        QStringList cells;
        for (; first != end; ++first) {
            cells << QString::fromStdString((*first)->text);
        }
        rows << cells.join(QStringLiteral(", "));
    }
    return rows.join(u'\n');
}

/// Builds the board's accessible text only when a screen reader asks for it, because the board
/// changes with each frame.
class AccessibleBoard final : public QAccessibleWidget
{
public:
    explicit AccessibleBoard(BoardView* board)
        : QAccessibleWidget(board, QAccessible::Chart)
    {
    }

    [[nodiscard]] QString text(QAccessible::Text kind) const override
    {
        const auto& view = *static_cast<const BoardView*>(widget());
        // If a rule has the keyboard focus, the widget's own description describes that rule.
        return kind == QAccessible::Description && !view.algorithm().showsFocus
            ? textInReadingOrder(view.board().drawing)
            : QAccessibleWidget::text(kind);
    }
};

} // namespace

void installBoardAccessibility()
{
    QAccessible::installFactory([](const QString&, QObject* object) -> QAccessibleInterface* {
        auto* board = qobject_cast<BoardView*>(object);
        return board != nullptr ? new AccessibleBoard(board) : nullptr;
    });
}

} // namespace lightcone::panels::topology
