#include "views/common/run/queries/query_completer.h"

#include <QAbstractItemView>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QRegularExpression>

#include <algorithm>

namespace lightcone::common::run {

QueryCompleter::QueryCompleter(QLineEdit& field, const RunView& run, analysis::query::Scope scope)
    : QCompleter(&field)
    , m_field(field)
{
    setModel(&m_completions);
    setWidget(&field);
    setCaseSensitivity(Qt::CaseInsensitive);
    const auto learn = [this, &run, scope] {
        QStringList words;
        if (run.trace()) {
            for (const auto& word : analysis::query::vocabulary(
                     analysis::query::QueryContext::forRun(run.trace()->about(), scope))) {
                words << QString::fromStdString(word);
            }
        }
        // Users type in lower case, so "lea" should offer `leader` before `LeadershipTransferred`.
        std::stable_partition(words.begin(), words.end(),
                              [](const QString& word) { return !word[0].isUpper(); });
        m_completions.setStringList(words);
    };
    learn();
    connect(&run, &RunView::opened, this, learn);
    connect(&field, &QLineEdit::textEdited, this, &QueryCompleter::showCompletions);
    connect(this, qOverload<const QString&>(&QCompleter::activated), this,
            &QueryCompleter::insertCompletion);
}

/// Handles keys in the completion popup. Tab inserts a completion. Enter inserts a completion only
/// if the user has selected one, and otherwise goes to the text field.
bool QueryCompleter::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::KeyPress && watched == popup()) {
        const auto key = static_cast<QKeyEvent*>(event)->key();
        const auto chosen = popup()->currentIndex();
        if (key == Qt::Key_Tab || key == Qt::Key_Return || key == Qt::Key_Enter) {
            popup()->hide();
            if (chosen.isValid() || key == Qt::Key_Tab) {
                insertCompletion(chosen.isValid() ? chosen.data().toString() : currentCompletion());
            } else {
                QCoreApplication::sendEvent(&m_field, event);
            }
            return true;
        }
    }
    return QCompleter::eventFilter(watched, event);
}

QString QueryCompleter::wordBeforeCursor() const
{
    static const QRegularExpression last(QStringLiteral("[\\w.]+$"));
    const auto before = m_field.text().left(m_field.cursorPosition());
    const bool isQuoted = before.count(u'"') % 2 == 1;
    return isQuoted ? QString() : last.match(before).captured();
}

void QueryCompleter::showCompletions()
{
    const auto word = wordBeforeCursor();
    setCompletionPrefix(word);
    if (completionCount() == 0) {
        // Complete only the part after the last dot, such as the field name in `n3.term`.
        setCompletionPrefix(word.section(u'.', -1));
    }
    if (completionPrefix().isEmpty() || completionCount() == 0
        || m_completions.stringList().contains(completionPrefix())) {
        popup()->hide();
    } else {
        complete();
    }
}

void QueryCompleter::insertCompletion(const QString& word)
{
    m_field.cursorBackward(true, static_cast<int>(completionPrefix().size()));
    m_field.insert(word);
}

} // namespace lightcone::common::run
