// All texts for users have a Chinese translation.

#include "engine/scenario/parser/scenario.h"
#include "engine/session/library/real_lesson.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/protocol_translations.h"
#include "views/window/lesson/scenario_translation.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QFile>
#include <QLibraryInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QToolButton>
#include <QTranslator>
#include <QXmlStreamReader>

#include <gtest/gtest.h>

namespace lightcone::window {
namespace {

const QString root = QStringLiteral(LIGHTCONE_SOURCE_DIR);

// Extracts the texts from the sources, like lupdate, into a copy of the translations.
// That of Qt 6.8 loses the classes after an `enum class Name : std::uint8_t` in a namespace.
TEST(Translation, EveryVisibleStringHasItsChinese)
{
    const QTemporaryDir folder;
    const auto copy = folder.filePath(QStringLiteral("lightcone_zh_CN.ts"));
    ASSERT_TRUE(QFile::copy(root + "/resources/translations/lightcone_zh_CN.ts", copy));
    QFile::setPermissions(copy, QFile::ReadOwner | QFile::WriteOwner);
    QProcess tool;
    tool.setWorkingDirectory(root);
    auto program = QLibraryInfo::path(QLibraryInfo::BinariesPath) + "/lupdate";
    if (!QFile::exists(program)) {
        program = QLibraryInfo::path(QLibraryInfo::LibraryExecutablesPath) + "/lupdate";
    }
    tool.start(program,
               {"-silent", "-locations", "none", "-I", ".", "views", "app/desktop", "-ts", copy});
    ASSERT_TRUE(tool.waitForFinished(60000)) << program.toStdString();
    ASSERT_EQ(tool.exitCode(), 0) << tool.readAllStandardError().toStdString();
    QFile file(copy);
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    QXmlStreamReader xml(&file);
    QString source;
    int seen = 0;
    while (!xml.atEnd()) {
        xml.readNext();
        if (!xml.isStartElement()) {
            continue;
        }
        if (xml.name() == QStringLiteral("source")) {
            source = xml.readElementText();
        } else if (xml.name() == QStringLiteral("translation")) {
            const auto type = xml.attributes().value("type").toString();
            const auto text = xml.readElementText(QXmlStreamReader::IncludeChildElements);
            const bool gone = type == "vanished" || type == "obsolete";
            EXPECT_TRUE(gone || (type.isEmpty() && !text.trimmed().isEmpty()))
                << "not translated: " << source.toStdString();
            ++seen;
        }
    }
    EXPECT_GT(seen, 300);
}

// If lupdate cannot resolve a class name, the translation has a wrong context.
TEST(Translation, ContextsExist)
{
    QFile file(root + "/resources/translations/lightcone_zh_CN.ts");
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QStringList byHand{"Family", "QMessageBox", "QPlatformTheme"};
    QXmlStreamReader xml(&file);
    int seen = 0;
    while (!xml.atEnd()) {
        xml.readNext();
        if (xml.isStartElement() && xml.name() == QStringLiteral("name")) {
            const auto name = xml.readElementText();
            EXPECT_TRUE(name.startsWith("lightcone::") || byHand.contains(name))
                << name.toStdString();
            ++seen;
        }
    }
    EXPECT_GT(seen, 20);
}

TEST(Translation, PicturesAndTheEngineSpeakChinese)
{
    QTranslator chinese;
    ASSERT_TRUE(chinese.load(QStringLiteral(":/translations/lightcone_zh_CN.qm")));
    QCoreApplication::installTranslator(&chinese);
    render::Vocabulary vocabulary;
    QLocale::setDefault(QLocale("zh_CN"));
    common::run::ProtocolTranslations::setFolder(
        QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios"));
    common::run::EventFormatter::translateVocabulary(vocabulary);
    common::run::ProtocolTranslations::setFolder({});
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    const render::Vocabulary english;
    EXPECT_NE(vocabulary.crashed, english.crashed);
    EXPECT_NE(vocabulary.notStarted, english.notStarted);
    EXPECT_NE(vocabulary.clients, english.clients);
    EXPECT_NE(vocabulary.waitsFor, english.waitsFor);
    using Is = session::Status::Kind;
    session::Snapshot snapshot;
    snapshot.nodes.resize(3);
    snapshot.nodes[0].state = snapshot.nodes[1].state = session::LiveNode::State::Connected;
    const auto text = [&](Is kind, const std::string& detail = {}) {
        snapshot.status = {kind, detail};
        return common::run::EventFormatter::statusText(snapshot);
    };
    EXPECT_EQ(text(Is::Ready), "就绪");
    EXPECT_TRUE(text(Is::Following).contains("3 个节点中的 2 个"));
    EXPECT_TRUE(text(Is::RunningAtPace).contains("×1/20"));
    QCoreApplication::removeTranslator(&chinese);
    EXPECT_EQ(text(Is::RunningAtPace), "Running at ×1/20 speed");
    EXPECT_EQ(text(Is::Stopped, "n1.term == 3"), "Stopped: n1.term == 3");
}

/// Installs the Chinese translation before a window is made.
struct ChineseTranslator
{
    ChineseTranslator()
    {
        EXPECT_TRUE(translator.load(QStringLiteral(":/translations/lightcone_zh_CN.qm")));
        QCoreApplication::installTranslator(&translator);
    }

    QTranslator translator;
};

class ChineseWindow : public ChineseTranslator, public RealWindow
{
};

TEST_F(ChineseWindow, ButtonsDoNotShowTheMnemonicsOfMenus)
{
    QStringList texts;
    for (const auto* button : window().findChildren<QToolButton*>()) {
        texts.append(button->text());
    }
    EXPECT_TRUE(texts.contains("手动单步"));
    EXPECT_EQ(texts.filter(QRegularExpression(R"(\([A-Z]\))")).join(", ").toStdString(), "");
}

void checkText(const ScenarioTranslation& translation, const std::string& file,
               const std::string& text)
{
    if (!text.empty()) {
        EXPECT_TRUE(translation.contains(QString::fromStdString(text)))
            << file << ": not translated: " << text;
    }
}

TEST(Translation, EveryScenarioSpeaksChinese)
{
    QDirIterator files(root + "/resources/scenarios", {"*.scenario"}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const auto path = files.next();
        if (session::isTwin(path.toStdString())) {
            continue; // it has no texts, and is shown without its title
        }
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        const auto scenario = scenario::parser::parseScenario(file.readAll().toStdString());
        ASSERT_TRUE(scenario) << path.toStdString() << ": " << scenario.error().text();
        const ScenarioTranslation translation(path, "zh_CN");
        const auto name = path.toStdString();
        checkText(translation, name, scenario->title);
        checkText(translation, name, scenario->summary);
        for (const auto& line : scenario->lines) {
            if (const auto* say = std::get_if<scenario::parser::Say>(&line.statement)) {
                checkText(translation, name, say->text);
            } else if (const auto* ask = std::get_if<scenario::parser::Ask>(&line.statement)) {
                checkText(translation, name, ask->text);
            }
        }
    }
}

} // namespace
} // namespace lightcone::window
