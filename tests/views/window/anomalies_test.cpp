#include "engine/trace/explanation.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/dialogs/general/program_dialogs.h"
#include "views/panels/inspector/checks_view.h"
#include "views/panels/timeline/canvas.h"

#include <QFile>

#include <gmock/gmock.h>

namespace lightcone::window {

namespace {

// The same two transactions are a lost update and a write skew.
TEST_F(Opened, EachAnomalyLeadsFromItsRowToItsOperations)
{
    QFile file(folder.filePath("skew.scenario"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("cluster program command=\"python3 -B " LIGHTCONE_SOURCE_DIR
               "/resources/nodes/registers.py\" workload=txn-rw-register nodes=2 rate=0 time=1s "
               "timeout=5s consistencyModels=serializable\npartition {n1} {n2}\n"
               "request txn r 1 w 1 10 to n1\nat +50ms request txn r 1 w 1 20 to n2\n");
    file.close();
    MainWindow window({theme, cursor, run, transport, settings, services});
    window.show();
    QTimer::singleShot(0, &window,
                       [&] { window.findChild<dialogs::general::ConsentDialog*>()->accept(); });
    window.open(file.fileName());
    ASSERT_TRUE(testing_support::waitUntil([&] { return run.snapshot().finished; }));
    auto* list = window.findChild<panels::inspector::ChecksView*>()->findChild<QTreeView*>();
    const auto* canvas = window.findChild<panels::timeline::Canvas*>();
    for (const auto* name : {"lost-update", "G2"}) {
        const auto rows = list->model()->match(list->model()->index(0, 0), Qt::DisplayRole,
                                               QString::fromUtf8(name) + ":");
        ASSERT_EQ(rows.size(), 1) << name;
        emit list->clicked(rows.front());
        const auto& trace = *run.trace();
        const auto explanation = trace::explanationOf(cursor.event(), trace[cursor.event()]);
        ASSERT_TRUE(explanation) << name;
        EXPECT_EQ(explanation->anomaly, name);
        const auto& scale = canvas->scale();
        const auto left = scale.x(trace[EventId(explanation->operations.front().request)].at);
        const auto right = scale.x(trace[EventId(explanation->operations.back().reply)].at);
        EXPECT_GT(left, scale.gutter);
        EXPECT_GT(right - left, scale.plotWidth() / 4);
        EXPECT_LT(right, scale.gutter + scale.plotWidth() / 2) << "the card has the other half";
    }
}

TEST_F(Opened, OnlyTransactionsHaveAModelToChoose)
{
    dialogs::general::ProgramDialog dialog(
        "cluster program workload=txn-list-append consistencyModels=serializable",
        LIGHTCONE_SOURCE_DIR "/resources/nodes", nullptr);
    auto* model = dialog.findChild<QComboBox*>("model");
    EXPECT_TRUE(model->isVisibleTo(&dialog));
    EXPECT_EQ(model->currentText(), "serializable");
    for (int i = 0; i < model->count(); ++i) {
        model->setCurrentIndex(i);
        EXPECT_TRUE(dialog.plan());
        EXPECT_TRUE(dialog.clusterLine().endsWith("consistencyModels=" + model->currentText()));
    }
    dialog.findChild<QComboBox*>("workload")->setCurrentIndex(0);
    EXPECT_FALSE(model->isVisibleTo(&dialog));
    EXPECT_FALSE(dialog.clusterLine().contains("consistencyModels"));
}

} // namespace

} // namespace lightcone::window
