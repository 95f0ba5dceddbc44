#include "views/panels/editor/scenario_edit.h"

#include "engine/scenario/parser/reading/typing.h"
#include "views/common/theme/text.h"

#include <QAbstractItemView>
#include <QKeyEvent>
#include <QPainter>
#include <QSyntaxHighlighter>
#include <QTextBlock>

namespace lightcone::panels::editor {

using render::ColorRole;

namespace {

class ScenarioHighlighter final : public QSyntaxHighlighter
{
public:
    ScenarioHighlighter(const common::theme::Theme& theme, QTextDocument* document)
        : QSyntaxHighlighter(document)
        , m_theme(theme)
    {
        connect(&theme, &common::theme::Theme::changed, this, &QSyntaxHighlighter::rehighlight);
    }

protected:
    void highlightBlock(const QString& text) override
    {
        // The colours are indexed by Token::Kind.
        constexpr std::array colors{ColorRole::Text, ColorRole::Strong, ColorRole::Bad,
                                    ColorRole::Calm, ColorRole::Good,   ColorRole::Muted};
        // Latin-1 has one byte per QChar, so token offsets equal Qt's text positions.
        const auto line = text.toLatin1().toStdString();
        bool inText = previousBlockState() == 1;
        for (const auto& token : scenario::parser::tokensOf(line, inText)) {
            setFormat(static_cast<int>(token.text.data() - line.data()),
                      static_cast<int>(token.text.size()),
                      m_theme.colorOf(colors.at(static_cast<std::size_t>(token.kind))));
        }
        setCurrentBlockState(inText ? 1 : 0);
    }

private:
    const common::theme::Theme& m_theme;
};

} // namespace

ScenarioEdit::ScenarioEdit(const common::theme::Theme& theme, const common::run::RunView& run,
                           QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
    , m_run(run)
    , m_numbers(new QWidget(this))
    , m_completions(new QStringListModel(this))
    , m_completer(new QCompleter(m_completions, this))
{
    setFont(theme.font(render::Typeface::Data, common::theme::FontSize::body));
    setStyleSheet(
        QStringLiteral("QPlainTextEdit { background: transparent; border: 0; padding: 0 }"));
    setTabChangesFocus(true);
    new ScenarioHighlighter(theme, document());
    m_numbers->installEventFilter(this);
    m_completer->setWidget(this);
    m_completer->popup()->installEventFilter(this);
    connect(m_completer, qOverload<const QString&>(&QCompleter::activated), this,
            &ScenarioEdit::insertCompletion);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &ScenarioEdit::layOutLineNumbers);
    connect(this, &QPlainTextEdit::updateRequest, m_numbers, qOverload<>(&QWidget::update));
}

QTextCursor ScenarioEdit::cursorAt(std::size_t line, std::size_t column) const
{
    const auto block =
        document()->findBlockByNumber(std::clamp(static_cast<int>(line), 1, blockCount()) - 1);
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + std::clamp(static_cast<int>(column), 1, block.length())
                       - 1);
    return cursor;
}

void ScenarioEdit::replaceText(const QString& text)
{
    QTextCursor all(document());
    all.select(QTextCursor::Document);
    all.insertText(text);
}

void ScenarioEdit::markLines(const std::vector<Diagnostic>& diagnostics, int tinted)
{
    m_markedLines.clear();
    for (const auto& each : diagnostics) {
        for (auto line = each.line; line != 0 && line <= std::max(each.line, each.lastLine);
             ++line) {
            auto& color = m_markedLines.try_emplace(line, ColorRole::Cursor).first->second;
            color = each.isWarning ? color : ColorRole::Bad;
        }
    }
    QList<QTextEdit::ExtraSelection> marks;
    const auto tint = [&](std::size_t line, ColorRole color) {
        QTextEdit::ExtraSelection row{cursorAt(line, 1), {}};
        row.format.setBackground(m_theme.colorOf(color, 0.14));
        row.format.setProperty(QTextFormat::FullWidthSelection, true);
        marks << row;
    };
    if (tinted > 0) {
        tint(static_cast<std::size_t>(tinted), ColorRole::Busy);
    }
    for (const auto& [line, color] : m_markedLines) {
        tint(line, color);
    }
    for (const auto& error : diagnostics) {
        if (error.line != 0 && !error.isWarning) {
            QTextEdit::ExtraSelection word{cursorAt(error.line, error.column), {}};
            word.cursor.movePosition(QTextCursor::EndOfWord, QTextCursor::KeepAnchor);
            word.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
            word.format.setUnderlineColor(m_theme.colorOf(ColorRole::Bad));
            marks << word;
        }
    }
    setExtraSelections(marks);
    m_numbers->update();
}

void ScenarioEdit::resizeEvent(QResizeEvent* event)
{
    QPlainTextEdit::resizeEvent(event);
    layOutLineNumbers();
    if (event->size().height() < event->oldSize().height()) {
        ensureCursorVisible(); // the editor shrinks when the error list opens
    }
}

void ScenarioEdit::layOutLineNumbers()
{
    const int room = fontMetrics().horizontalAdvance(QString::number(std::max(blockCount(), 10)))
        + common::theme::Space::small;
    setViewportMargins(room, 0, 0, 0);
    m_numbers->setGeometry(contentsRect().left(), contentsRect().top(), room,
                           contentsRect().height());
}

void ScenarioEdit::paintLineNumbers()
{
    QPainter painter(m_numbers);
    painter.setFont(font());
    for (auto block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const auto top = blockBoundingGeometry(block).translated(contentOffset()).top();
        if (top > height()) {
            break;
        }
        const auto number = static_cast<std::size_t>(block.blockNumber()) + 1;
        const auto marked = m_markedLines.find(number);
        painter.setPen(
            m_theme.colorOf(marked != m_markedLines.end() ? marked->second : ColorRole::Muted));
        painter.drawText(QRectF(0, top, m_numbers->width() - common::theme::Space::tight,
                                fontMetrics().height()),
                         Qt::AlignRight, QString::number(number));
    }
}

/// Leaves the Undo and Redo keys to the session if the editor has no typing to undo or redo.
bool ScenarioEdit::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if ((key->matches(QKeySequence::Undo) && !document()->isUndoAvailable())
            || (key->matches(QKeySequence::Redo) && !document()->isRedoAvailable())) {
            return false;
        }
    }
    return QPlainTextEdit::event(event);
}

/// Paints the line numbers, and handles keys in the completion popup. Tab inserts a completion.
/// Enter inserts a completion only if the user has selected one, and otherwise starts a new line.
bool ScenarioEdit::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Paint && watched == m_numbers) {
        paintLineNumbers();
        return true;
    }
    if (event->type() == QEvent::KeyPress && watched == m_completer->popup()) {
        auto* press = static_cast<QKeyEvent*>(event);
        const auto key = press->key();
        const auto chosen = m_completer->popup()->currentIndex();
        if (key == Qt::Key_Tab || key == Qt::Key_Return || key == Qt::Key_Enter) {
            m_completer->popup()->hide();
            if (chosen.isValid() || key == Qt::Key_Tab) {
                insertCompletion(chosen.isValid() ? chosen.data().toString()
                                                  : m_completer->currentCompletion());
            } else {
                QPlainTextEdit::keyPressEvent(press);
            }
            return true;
        }
    }
    return QPlainTextEdit::eventFilter(watched, event);
}

void ScenarioEdit::keyPressEvent(QKeyEvent* event)
{
    // Input methods often intercept Ctrl+Space, so Alt+/ also requests completions.
    const bool isAsked = event->keyCombination() == (Qt::CTRL | Qt::Key_Space)
        || (event->key() == Qt::Key_Slash && event->modifiers().testFlag(Qt::AltModifier));
    if (!isAsked) {
        QPlainTextEdit::keyPressEvent(event);
    }
    if (!isReadOnly() && m_run.trace()
        && (isAsked || (!event->text().isEmpty() && event->text().front().isPrint()))) {
        complete(isAsked);
    } else {
        m_completer->popup()->hide();
    }
}

void ScenarioEdit::complete(bool isAsked)
{
    const auto before = toPlainText().left(textCursor().position()).toStdString();
    const auto found = scenario::parser::completionsAfter(before, m_run.trace()->about());
    QStringList words;
    std::ranges::transform(found.candidates, std::back_inserter(words), q);
    if (words.isEmpty()
        || (!isAsked && (found.prefix.empty() || words.contains(q(found.prefix))))) {
        m_completer->popup()->hide();
        return;
    }
    m_completions->setStringList(words);
    m_completer->setCompletionPrefix(q(found.prefix));
    m_completer->popup()->setStyleSheet(QStringLiteral("QListView { border: 1px solid %1 }")
                                            .arg(m_theme.colorOf(ColorRole::Faint).name()));
    auto box = cursorRect().translated(viewport()->pos());
    box.setWidth(m_completer->popup()->sizeHintForColumn(0) + 2 * common::theme::Space::section);
    m_completer->complete(box);
}

void ScenarioEdit::insertCompletion(const QString& word)
{
    insertPlainText(word.mid(m_completer->completionPrefix().size()));
}

} // namespace lightcone::panels::editor
