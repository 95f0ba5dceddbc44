#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/panels/operations/operations_view.h"

#include <QStyledItemDelegate>
#include <QTableView>

namespace lightcone::window {
namespace {

class Panels : public Opened
{
protected:
    std::unique_ptr<MainWindow> shownWindow()
    {
        auto window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
        window->show();
        settle();
        return window;
    }
};

class CellCounter final : public QStyledItemDelegate
{
public:
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override
    {
        ++measured;
        return QStyledItemDelegate::sizeHint(option, index);
    }
    mutable int measured = 0;
};

TEST_F(Panels, TheTableOfOperationsMeasuresFewOfItsRows)
{
    CellCounter counter;
    const auto window = shownWindow();
    testing_support::perform(run,
                             "cluster raft clients=8\nrun 1s\nload loop=open rate=400/s\nrun 3s");
    auto& operations = *window->findChild<panels::operations::OperationsView*>();
    operations.findChild<QTableView*>()->setItemDelegate(&counter);
    const auto& model = operations.model();
    // The rows may arrive while the panel is open, or after it was closed.
    for (const bool open : {true, false}) {
        window->revealPanel(open ? PanelId::Requests : PanelId::Timeline);
        counter.measured = 0;
        operations.findChild<QComboBox*>()->setCurrentIndex(open ? 1 : 0);
        ASSERT_TRUE(testing_support::waitUntil([&] { return model.isUpToDate(); }));
        ASSERT_GT(model.rowCount(), 500);
        EXPECT_GT(counter.measured, 0);
        EXPECT_LT(counter.measured, 200 * model.columnCount());
    }
}

} // namespace
} // namespace lightcone::window
