#include "views/dialogs/connect/connect_dialog.h"
#include "views/dialogs/connect/node_model.h"
#include "views/dialogs/connect/start_cluster_dialog.h"

#include <QAbstractItemModelTester>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::dialogs::connect {
namespace {

void write(const QString& path, const QByteArray& text)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(text);
}

QLineEdit& field(const QDialog& dialog, const char* name)
{
    return *dialog.findChild<QLineEdit*>(QString::fromLatin1(name));
}

QPushButton* goOf(const QDialog& dialog)
{
    for (auto* button : dialog.findChildren<QPushButton*>()) {
        if (button->isDefault()) {
            return button;
        }
    }
    return nullptr;
}

TEST(ConnectDialog, SaysWhatIsMissingBeforeItIsTried)
{
    const common::theme::Theme theme;
    const ConnectDialog dialog(theme, {});
    EXPECT_TRUE(dialog.inputError().contains("cluster file"));
    EXPECT_FALSE(goOf(dialog)->isEnabled());
    field(dialog, "addresses").setText("nonsense");
    EXPECT_FALSE(dialog.inputError().isEmpty());
    field(dialog, "addresses").setText("127.0.0.1:7201, 127.0.0.1:7202");
    EXPECT_EQ(dialog.inputError(), QString());
    EXPECT_TRUE(goOf(dialog)->isEnabled());
    field(dialog, "authority").setText("/nowhere/a.pem");
    EXPECT_TRUE(dialog.inputError().contains("Enter all three"));
    field(dialog, "certificate").setText("/nowhere/c.pem");
    field(dialog, "key").setText("/nowhere/k.pem");
    EXPECT_TRUE(dialog.inputError().contains("/nowhere/a.pem"));
}

TEST(ConnectDialog, GrowsOnlyByTheLinesOfAnError)
{
    const common::theme::Theme theme;
    ConnectDialog dialog(theme, {});
    dialog.show();
    const auto before = dialog.size();
    QTest::keyClicks(&field(dialog, "file"), "/no/such/folder/of/an/operator/cluster.toml");
    QCoreApplication::processEvents();
    const auto* error = dialog.findChild<QLabel*>("fieldError");
    ASSERT_NE(error, nullptr);
    const int needed = error->heightForWidth(error->width());
    EXPECT_GE(error->height(), needed);
    EXPECT_LE(dialog.height(), before.height() + needed + 2 * error->fontMetrics().height());
    field(dialog, "file").setText(QString(300, u'x'));
    QCoreApplication::processEvents();
    EXPECT_EQ(dialog.width(), before.width());
}

TEST(ConnectDialog, RemembersNoSecrets)
{
    const common::theme::Theme theme;
    auto* dialog = new ConnectDialog(theme, {{}, "127.0.0.1:7201 127.0.0.1:7202"});
    real::cluster::ConnectPlan plan;
    ConnectionSettings remembered;
    QObject::connect(dialog, &ConnectDialog::connectRequested, dialog,
                     [&](const real::cluster::ConnectPlan& got) {
                         plan = got;
                         remembered = dialog->connectionSettings();
                     });
    field(*dialog, "token").setText("secret");
    goOf(*dialog)->click();
    ASSERT_EQ(plan.addresses.size(), 2u);
    EXPECT_EQ(plan.addresses[1], "127.0.0.1:7202");
    EXPECT_EQ(plan.token, "secret");
    for (const auto& text : {remembered.file, remembered.addresses, remembered.caCertificate,
                             remembered.certificate, remembered.key}) {
        EXPECT_FALSE(text.contains("secret"));
    }
}

TEST(ConnectDialog, ClusterFileIsEnough)
{
    const QTemporaryDir folder;
    const auto path = folder.filePath("operator/cluster.toml");
    write(folder.filePath("operator/token"), "abc\n");
    write(path,
          "cluster = \"mine\"\nprotocol = \"raft\"\ntoken_file = \"token\"\n"
          "[[member]]\nname = \"n1\"\npeer = \"127.0.0.1:7101\"\n"
          "control = \"127.0.0.1:7201\"\n");
    const auto plan = real::cluster::readConnectPlan(path.toStdString());
    ASSERT_TRUE(plan) << plan.error().text();
    EXPECT_EQ(plan->cluster, "mine");
    EXPECT_EQ(plan->token, "abc");
    ASSERT_EQ(plan->addresses.size(), 1u);
    const common::theme::Theme theme;
    const ConnectDialog dialog(theme, {path});
    EXPECT_EQ(dialog.inputError(), QString());
    EXPECT_FALSE(field(dialog, "addresses").isEnabled());
}

void writeCluster(const QString& directory, const QByteArray& protocol, const QByteArray& parameter)
{
    write(directory + "/operator/cluster.toml",
          "protocol = \"" + protocol + "\"\n[[member]]\nname = \"n1\"\npeer = \"127.0.0.1:1\"\n");
    write(directory + "/n1/node.toml", "[parameters]\n" + parameter);
}

TEST(StartClusterDialog, AnotherChoiceGetsAnotherDirectory)
{
    const common::theme::Theme theme;
    const QTemporaryDir folder;
    const std::vector<ClusterProtocol> offers{{"raft", "Raft", true}, {"saga", "Saga", false}};
    const auto first = folder.filePath("cluster");
    writeCluster(first, "raft", "nodes = \"3\"");
    const StartClusterDialog second(theme, offers, {"saga", 5, first});
    EXPECT_EQ(second.plan().protocol, "raft") << "what the directory has";
    EXPECT_EQ(second.plan().nodes, 3);
    auto* protocol = second.findChild<QComboBox*>();
    ASSERT_TRUE(protocol->isEnabled());
    protocol->setCurrentIndex(1);
    EXPECT_EQ(second.plan().directory, first + "-saga");
    EXPECT_TRUE(goOf(second)->isEnabled());
    protocol->setCurrentIndex(0);
    EXPECT_EQ(second.plan().directory, first);
    write(first + "-raft-5/letter.txt", "x");
    second.findChild<QSpinBox*>()->setValue(5);
    EXPECT_EQ(second.plan().directory, first + "-raft-5-2");

    writeCluster(first + "-saga", "saga", "");
    const StartClusterDialog third(theme, offers, {"saga", 3, first + "-saga"});
    third.findChild<QComboBox*>()->setCurrentIndex(0);
    EXPECT_EQ(third.plan().directory, first);
}

TEST(StartClusterDialog, TakesAnEmptyDirectoryOrAClustersOwn)
{
    const common::theme::Theme theme;
    const QTemporaryDir folder;
    const std::vector<ClusterProtocol> offers{{"raft", "Raft", true}, {"saga", "Saga", false}};
    const StartClusterDialog dialog(theme, offers, {"raft", 5, folder.filePath("new")});
    EXPECT_EQ(dialog.plan().nodes, 5);
    EXPECT_EQ(dialog.plan().protocol, "raft");
    EXPECT_TRUE(goOf(dialog)->isEnabled());
    write(folder.filePath("full/letter.txt"), "x");
    field(dialog, "directory").setText(folder.filePath("full"));
    EXPECT_FALSE(goOf(dialog)->isEnabled());
    writeCluster(folder.filePath("full"), "raft", "");
    field(dialog, "directory").setText(folder.filePath("full") + "/");
    EXPECT_TRUE(goOf(dialog)->isEnabled());
    const StartClusterDialog other(theme, offers, {"saga", 3, folder.filePath("new")});
    EXPECT_EQ(other.plan().nodes, 0) << "it has no such parameter";
}

session::LiveNode nodeNamed(const char* name, session::LiveNode::State state, std::string why = {})
{
    session::LiveNode node;
    node.name = name;
    node.state = state;
    node.why = std::move(why);
    node.address = "127.0.0.1:7201";
    return node;
}

TEST(NodeModel, ShowsConnectionsAndFailures)
{
    using State = session::LiveNode::State;
    const common::theme::Theme theme;
    NodeModel model(theme);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.setNodes(
        {nodeNamed("n1", State::Connected), nodeNamed("n2", State::Refused, "wrong certificate")});
    EXPECT_EQ(model.connectedCount(), 1);
    EXPECT_EQ(model.index(0, NodeModel::State).data().toString(), "connected");
    EXPECT_EQ(model.index(1, NodeModel::State).data().toString(), "refused");
    EXPECT_TRUE(model.index(1, 0).data(Qt::ToolTipRole).toString().contains("wrong certificate"));
    QSignalSpy changed(&model, &NodeModel::dataChanged);
    model.setNodes({nodeNamed("n1", State::Ended), nodeNamed("n2", State::Connected)});
    EXPECT_EQ(changed.size(), 1);
    EXPECT_EQ(model.index(0, NodeModel::State).data().toString(), "not running");
    model.setNodes({});
    EXPECT_EQ(model.rowCount(), 0);
}

} // namespace
} // namespace lightcone::dialogs::connect
