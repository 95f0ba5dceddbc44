#include "views/run/wording.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <array>

namespace lightcone::run {

namespace {

/// The engine's status texts; %1 stands for variable parts.
constexpr std::array sentences{
    QT_TRANSLATE_NOOP("Doing", "Ready"),
    QT_TRANSLATE_NOOP("Doing", "Paused"),
    QT_TRANSLATE_NOOP("Doing", "Running"),
    QT_TRANSLATE_NOOP("Doing", "Running in virtual time"),
    QT_TRANSLATE_NOOP("Doing", "Running as fast as possible"),
    QT_TRANSLATE_NOOP("Doing", "Running at %1 speed"),
    QT_TRANSLATE_NOOP("Doing", "Running: %1 of %2 nodes connected"),
    QT_TRANSLATE_NOOP("Doing", "Live: %1 of %2 nodes connected"),
    QT_TRANSLATE_NOOP("Doing", "No further events are possible"),
    QT_TRANSLATE_NOOP("Doing", "Waiting for an answer"),
    QT_TRANSLATE_NOOP("Doing", "Waiting for you"),
    QT_TRANSLATE_NOOP("Doing", "By hand: pick the next event"),
    QT_TRANSLATE_NOOP("Doing", "Paused: events are still recorded"),
    QT_TRANSLATE_NOOP("Doing", "The scenario is over"),
    QT_TRANSLATE_NOOP("Doing", "The scenario is over: something failed"),
    QT_TRANSLATE_NOOP("Doing", "Waiting for the nodes to answer init"),
    QT_TRANSLATE_NOOP("Doing", "Waiting for the nodes to agree"),
    QT_TRANSLATE_NOOP("Doing", "Judged good"),
    QT_TRANSLATE_NOOP("Doing", "Judged not good"),
    QT_TRANSLATE_NOOP("Doing", "Not good, but the repeated nodes had answered differently"),
    QT_TRANSLATE_NOOP("Doing", "The run has ended early"),
    QT_TRANSLATE_NOOP("Doing", "Recorded run"),
    QT_TRANSLATE_NOOP("Doing", "Recorded run, damaged: %1"),
    QT_TRANSLATE_NOOP("Doing", "Repeating the run: %1 %"),
    QT_TRANSLATE_NOOP("Doing", "Stopped: %1"),
};

} // namespace

QString Wording::doing(const std::string& doing)
{
    const auto text = QString::fromStdString(doing);
    for (const auto* sentence : sentences) {
        // Compiling a pattern is slow, and this runs for each frame.
        if (!text.startsWith(QString::fromLatin1(sentence).section(u'%', 0, 0))) {
            continue;
        }
        auto pattern = QRegularExpression::escape(QLatin1String(sentence));
        pattern.replace(QStringLiteral("\\%1"), QStringLiteral("(.+)"));
        pattern.replace(QStringLiteral("\\%2"), QStringLiteral("(.+)"));
        const QRegularExpression whole(QRegularExpression::anchoredPattern(pattern));
        const auto match = whole.match(text);
        if (!match.hasMatch()) {
            continue;
        }
        auto translated = QCoreApplication::translate("Doing", sentence);
        for (int i = 1; i <= match.lastCapturedIndex(); ++i) {
            translated.replace(QStringLiteral("%%1").arg(i), match.captured(i));
        }
        return translated;
    }
    return text;
}

} // namespace lightcone::run
