#include "views/panels/logs/log_lines_view.h"

#include "views/common/run/event_formatter.h"
#include "views/common/run/event_provenance.h"
#include "views/common/theme/text.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QTextBlock>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::panels::logs {

using common::run::EventFormatter;
using common::theme::Space;
using render::ColorRole;

namespace {

constexpr std::uint64_t linesAround = 60;
constexpr std::size_t longestShownLine = 2'000; ///< bytes

QString oneShownLine(std::string_view text)
{
    text = text.substr(0, text.find('\n'));
    auto shown = q(std::string(text.substr(0, longestShownLine)));
    // Replace line separators with spaces, so that each line of the file takes exactly one row.
    for (auto& letter : shown) {
        const bool breaks = letter == u'\r' || letter == QChar::ParagraphSeparator
            || letter == QChar::LineSeparator || letter.isNonCharacter();
        letter = breaks ? QChar(u' ') : letter;
    }
    return text.size() > longestShownLine ? shown + u'…' : shown;
}

auto firstEventFrom(const LogFile& file, std::uint64_t line)
{
    return std::ranges::lower_bound(file.events, std::pair(line, EventId{}));
}

/// Returns the lines around `line`, keyed by line number. If the file is not available, returns
/// only the lines that the trace has stored.
std::map<std::uint64_t, QString> surroundingsOf(const trace::Trace& trace, const LogFile& file,
                                                std::uint64_t line)
{
    const auto first = line - std::min(line, linesAround);
    const auto last = line + std::min(linesAround, ~line);
    std::map<std::uint64_t, QString> lines;
    if (!file.starts.empty()) {
        for (auto number = std::max<std::uint64_t>(first, 1);
             number <= std::min<std::uint64_t>(last, file.starts.size()); ++number) {
            lines[number] =
                oneShownLine(file.text.substr(file.starts[number - 1], longestShownLine + 1));
        }
        return lines;
    }
    for (auto each = firstEventFrom(file, first); each != file.events.end() && each->first <= last;
         ++each) {
        lines.emplace(
            each->first,
            oneShownLine(trace::logSourceOf(trace[each->second]).value_or(trace::Logged{}).text));
    }
    for (auto each = file.unparsed.lower_bound(first);
         each != file.unparsed.end() && each->first <= last; ++each) {
        lines.emplace(each->first, oneShownLine(each->second));
    }
    return lines;
}

/// Returns the nearest event that has a log line. Starts at `id` and follows causes, so that a
/// verdict shows the line of its cause. An event without a cause, such as a final remark, falls
/// back to the preceding event.
EventId eventWithLine(const trace::Trace& trace, EventId id)
{
    for (int hop = 0; id && hop < 20;
         ++hop, id = trace[id].cause ? trace[id].cause : EventId(id.value - 1)) {
        if (const auto logged = trace::logSourceOf(trace[id]); logged && logged->line > 0) {
            return id;
        }
    }
    return {};
}

} // namespace

LogLinesView::LogLinesView(const common::theme::Theme& theme, common::run::RunView& run,
                           const LogDigester& digester, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_digester(digester)
    , m_location(new QLabel(this))
    , m_unparsedButton(new QToolButton(this))
    , m_text(new QPlainTextEdit(this))
    , m_unparsed(new QListWidget(this))
{
    m_location->setObjectName(QStringLiteral("place"));
    m_location->setProperty("kind", "small");
    m_location->setTextFormat(Qt::PlainText);
    m_location->setWordWrap(true);
    m_location->setMinimumWidth(1);
    m_unparsedButton->setCheckable(true);
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setAccessibleName(tr("The lines of the file"));
    m_text->installEventFilter(this);
    m_text->viewport()->installEventFilter(this);
    m_unparsed->setAccessibleName(tr("Lines that could not be parsed"));
    m_unparsed->setUniformItemSizes(true);
    m_unparsed->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_unparsed->hide();
    auto* head = new QHBoxLayout;
    head->addWidget(m_location, 1);
    head->addWidget(m_unparsedButton);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::small, Space::small, Space::small, Space::small);
    column->setSpacing(Space::small);
    column->addLayout(head);
    column->addWidget(m_unparsed, 1);
    column->addWidget(m_text, 1);
    connect(m_unparsedButton, &QToolButton::toggled, this, &LogLinesView::listUnparsed);
    connect(m_unparsed, &QListWidget::currentRowChanged, this, [this](int row) {
        if (const auto& digest = m_digester.digest();
            digest && row >= 0 && row < std::ssize(digest->report.unread)) {
            const auto& line = digest->report.unread[static_cast<std::size_t>(row)];
            m_location->setText(
                tr("%1, line %2, could not be parsed")
                    .arg(QFileInfo(q(line.file)).fileName(), EventFormatter::countText(line.line)));
            showLine(line.file, line.line);
        }
    });
    connect(&digester, &LogDigester::changed, this, &LogLinesView::restart);
    connect(&digester, &LogDigester::digestExtended, this, &LogLinesView::reloadDigest);
    connect(&theme, &common::theme::Theme::changed, this, &LogLinesView::restart);
    connect(&run.cursor(), &common::theme::Cursor::changed, this, &LogLinesView::followCursor);
    restart();
}

void LogLinesView::restart()
{
    const auto& digest = m_digester.digest();
    const auto unread = digest ? digest->report.notUnderstood : 0;
    m_file = nullptr;
    m_rows.clear();
    m_followed = {};
    m_text->clear();
    m_location->clear();
    m_unparsedButton->setChecked(false);
    m_unparsedButton->setText(tr("Not parsed: %1").arg(EventFormatter::countText(unread)));
    m_unparsedButton->setVisible(unread > 0);
    const auto font = m_theme.font(render::Typeface::Data, common::theme::FontSize::small);
    m_text->setFont(font);
    m_unparsed->setFont(font);
    followCursor();
}

/// Takes over a new digest. The text is reloaded only if the cursor follows the end, so that it
/// does not move while the user reads earlier lines.
void LogLinesView::reloadDigest()
{
    const auto& digest = m_digester.digest();
    if (!digest || m_rows.empty()
        || (m_run.cursor().followsEnd() && !m_unparsedButton->isChecked())) {
        restart();
        return;
    }
    const auto file = digest->files.find(m_fileName);
    m_file = file != digest->files.end() ? &file->second : nullptr;
    if (!m_unparsedButton->isChecked()) {
        followCursor();
    }
}

void LogLinesView::showEvent(QShowEvent* /*event*/)
{
    followCursor();
}

void LogLinesView::followCursor()
{
    const auto& digest = m_digester.digest();
    const auto event = m_run.cursor().event();
    if (!digest || !isVisible() || (std::exchange(m_followed, event) == event && event)) {
        return;
    }
    const auto& trace = *digest->trace;
    const auto near = eventWithLine(trace, event);
    const auto reported = near ? near : digest->firstLine;
    const auto logged = reported ? trace::logSourceOf(trace[reported]) : std::nullopt;
    if (!logged) {
        m_location->setText(tr("This event has no log line."));
        m_text->setExtraSelections({});
        return;
    }
    m_location->setText(common::run::EventProvenance::sourceLocation(trace, reported));
    m_location->setToolTip(plainTooltip(q(logged->file)));
    showLine(logged->file, logged->line);
}

void LogLinesView::listUnparsed()
{
    const auto& digest = m_digester.digest();
    const bool listed = m_unparsedButton->isChecked() && digest;
    m_unparsed->clear();
    m_unparsed->setVisible(listed);
    if (!listed) {
        return;
    }
    const auto& report = digest->report;
    for (const auto& line : report.unread) {
        m_unparsed->addItem(QStringLiteral("%1:%2  %3")
                                .arg(QFileInfo(q(line.file)).fileName(), QString::number(line.line),
                                     oneShownLine(line.text).left(300)));
    }
    if (report.notUnderstood > report.unread.size()) {
        auto* rest = new QListWidgetItem(
            tr("and %1 more")
                .arg(EventFormatter::countText(report.notUnderstood - report.unread.size())),
            m_unparsed);
        rest->setFlags(Qt::NoItemFlags);
    }
    m_unparsed->setCurrentRow(report.unread.empty() ? -1 : 0);
}

void LogLinesView::showLine(const std::string& file, std::uint64_t line)
{
    const auto& files = m_digester.digest()->files;
    const auto found = files.find(file);
    if (found == files.end()) {
        return;
    }
    // Reload if the line is near the edge of the loaded range, where it would lack context.
    const bool loaded = m_file == &found->second && !m_rows.empty()
        && line >= m_rows.front() + linesAround / 3 && line + linesAround / 3 <= m_rows.back();
    if (!loaded && !m_clicked) {
        m_fileName = file;
        load(found->second, line);
    }
    const auto row = std::ranges::find(m_rows, line);
    if (row == m_rows.end()) {
        m_text->setExtraSelections({});
        return;
    }
    QTextCursor at(m_text->document()->findBlockByNumber(static_cast<int>(row - m_rows.begin())));
    if (!m_clicked) {
        m_text->setTextCursor(at);
        m_text->centerCursor();
    }
    at.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    QTextEdit::ExtraSelection mark{at, {}};
    mark.format.setBackground(m_theme.colorOf(ColorRole::Cursor, 0.25));
    m_text->setExtraSelections({mark});
}

void LogLinesView::load(const LogFile& file, std::uint64_t line)
{
    m_file = &file;
    m_rows.clear();
    m_text->clear();
    QTextCursor end(m_text->document());
    const auto write = [&](const QString& text, ColorRole color) {
        QTextCharFormat format;
        format.setForeground(m_theme.colorOf(color));
        end.insertText(text, format);
    };
    end.beginEditBlock();
    for (const auto& [number, text] : surroundingsOf(*m_digester.digest()->trace, file, line)) {
        if (!m_rows.empty()) {
            end.insertBlock();
        }
        m_rows.push_back(number);
        const bool unread = file.unparsed.contains(number);
        const auto culprit = file.violatingLines.find(number);
        if (culprit != file.violatingLines.end()) {
            write(QString::number(number) + QStringLiteral("! ") + text,
                  culprit->second == analysis::checkers::VerdictStatus::Violated
                      ? ColorRole::Bad
                      : ColorRole::Cursor);
            continue;
        }
        write(QString::number(number) + QLatin1String(unread ? "? " : "  "), ColorRole::Calm);
        write(text, unread ? ColorRole::Muted : ColorRole::Text);
    }
    end.endEditBlock();
}

void LogLinesView::goToLine(int row)
{
    if (!m_digester.digest() || m_file == nullptr || row < 0
        || static_cast<std::size_t>(row) >= m_rows.size()) {
        return;
    }
    const auto line = m_rows[static_cast<std::size_t>(row)];
    if (const auto found = firstEventFrom(*m_file, line);
        found != m_file->events.end() && found->first == line) {
        const QScopedValueRollback clicked(m_clicked, true);
        m_run.cursor().setEvent(found->second, (*m_run.trace())[found->second].at);
    }
}

bool LogLinesView::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_text->viewport() && event->type() == QEvent::Resize) {
        // A resize wraps the lines differently, which could move the marked line out of view.
        QMetaObject::invokeMethod(m_text, &QPlainTextEdit::centerCursor, Qt::QueuedConnection);
    }
    const bool clicks =
        watched == m_text->viewport() && event->type() == QEvent::MouseButtonRelease;
    const bool enters = watched == m_text && event->type() == QEvent::KeyPress
        && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Return;
    if ((clicks || enters) && !m_text->textCursor().hasSelection()) {
        goToLine(m_text->textCursor().blockNumber());
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace lightcone::panels::logs
