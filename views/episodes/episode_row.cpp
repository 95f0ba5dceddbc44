#include "views/episodes/episode_row.h"

#include "views/theme/text.h"

#include <QApplication>
#include <QGridLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QToolButton>

namespace lightcone::episodes {

using picture::Ink;
using theme::Space;

namespace {

constexpr int roomForTheDot = 28;

Ink inkOfDot(describe::Tone tone)
{
    using describe::Tone;
    switch (tone) {
    case Tone::Bad:
        return Ink::Bad;
    case Tone::Good:
        return Ink::Good;
    case Tone::Strong:
        return Ink::Strong;
    case Tone::Busy:
        return Ink::Cursor;
    default:
        return Ink::Faint;
    }
}

/// Costs stand out, and a gap shows where a sentence begins.
QString paragraphOf(const Account::Line& line)
{
    const auto html = [](const std::string& text) {
        return withWholeDurations(q(text)).toHtmlEscaped().replace(u'\n', QStringLiteral("<br>"));
    };
    return QStringLiteral(
               "<p style='margin:3px 0 0 0'><span style='font-weight:%1'>%2</span> %3</p>")
        .arg(line.role == Account::Line::Role::Cost ? 600 : 400)
        .arg(html(line.text), html(line.remark));
}

} // namespace

QString withWholeDurations(QString text)
{
    static const QRegularExpression gap(QStringLiteral("(?<=[0-9]) (?=([nµm]?s|min|h)\\b)"));
    return text.replace(gap, QString(QChar(QChar::Nbsp)));
}

EpisodeRow::EpisodeRow(const theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_title(new QLabel(this))
    , m_time(new QLabel(this))
    , m_lines(new QLabel(this))
    , m_messages(new QToolButton(this))
    , m_whatIf(new QToolButton(this))
    , m_request(new QToolButton(this))
    , m_copy(new QToolButton(this))
{
    setCursor(Qt::PointingHandCursor);
    m_title->setProperty("kind", "episodeTitle");
    m_time->setProperty("kind", "small");
    m_lines->setProperty("kind", "muted");
    for (auto* label : {m_title, m_lines}) {
        label->setTextFormat(label == m_lines ? Qt::RichText : Qt::PlainText);
        label->setTextInteractionFlags(Qt::NoTextInteraction);
        label->setWordWrap(true);
        label->setMinimumWidth(1);
    }
    m_messages->setText(tr("Show the messages"));
    m_whatIf->setText(tr("What if not?"));
    m_whatIf->setObjectName(QStringLiteral("whatIfNot"));
    m_whatIf->setToolTip(tr("Runs the simulation again without this fault, and compares."));
    m_request->setText(tr("Show a request that it hit"));
    m_request->setObjectName(QStringLiteral("showRequest"));
    m_copy->setText(tr("Copy as a picture"));
    m_copy->setObjectName(QStringLiteral("copyEpisode"));
    auto* links = new QHBoxLayout;
    links->setSpacing(Space::wide);
    for (auto* link : {m_messages, m_whatIf, m_request, m_copy}) {
        link->setProperty("link", true);
        link->setProperty("flush", true);
        link->setFocusPolicy(Qt::TabFocus);
        link->hide();
    }
    links->addWidget(m_messages);
    links->addWidget(m_whatIf);
    links->addStretch(1);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(roomForTheDot, 6, Space::small, 6);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(0, 1);
    grid->addWidget(m_title, 0, 0);
    grid->addWidget(m_time, 0, 1, Qt::AlignTop | Qt::AlignRight);
    grid->addWidget(m_lines, 1, 0, 1, 2);
    grid->addWidget(m_request, 2, 0, 1, 2, Qt::AlignLeft);
    grid->addLayout(links, 3, 0, 1, 2);
    grid->addWidget(m_copy, 4, 0, 1, 2, Qt::AlignLeft);
    connect(m_copy, &QToolButton::clicked, this, &EpisodeRow::copyWanted);
    connect(m_request, &QToolButton::clicked, this, &EpisodeRow::requestWanted);
    connect(m_messages, &QToolButton::clicked, this, &EpisodeRow::chosen);
    connect(m_whatIf, &QToolButton::clicked, this, &EpisodeRow::whatIfWanted);
}

void EpisodeRow::present(const Account& account, const QString& time)
{
    m_account = account;
    m_title->setText(withWholeDurations(q(account.title)));
    m_time->setText(time);
    setAccessibleName(time + u' ' + text());
    showLines();
}

/// A long row shows its causes only while it is current, so that two faults fit in the column.
void EpisodeRow::showLines()
{
    constexpr std::size_t mostWithCauses = 4;
    QString lines;
    for (const auto& line : m_account.lines) {
        if (m_current || m_account.lines.size() <= mostWithCauses
            || line.role != Account::Line::Role::Cause) {
            lines += paragraphOf(line);
        }
    }
    m_lines->setText(lines);
    m_lines->setVisible(!lines.isEmpty());
    update();
}

void EpisodeRow::setCurrent(bool current, Links links)
{
    m_messages->setVisible(current && links.messages);
    m_whatIf->setVisible(current && links.whatIf);
    m_copy->setVisible(current);
    m_request->setVisible(links.request);
    if (std::exchange(m_current, current) != current) {
        showLines();
    }
}

QString EpisodeRow::text() const
{
    auto text = q(m_account.title);
    for (const auto& line : m_account.lines) {
        text += u'\n' + q(line.whole());
    }
    return text;
}

void EpisodeRow::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    if (m_current) {
        painter.setBrush(m_theme.colour(Ink::Calm, 0.1));
        if (const auto* list = QApplication::focusWidget();
            list != nullptr && list->isAncestorOf(this)) {
            painter.setPen(m_theme.colour(Ink::Calm));
        }
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 7, 7);
        painter.setPen(Qt::NoPen);
    }
    painter.setBrush(m_theme.colour(inkOfDot(m_account.tone)));
    painter.drawEllipse(
        QPointF(roomForTheDot / 2.0, m_title->y() + m_title->fontMetrics().height() / 2.0), 4.5,
        4.5);
}

void EpisodeRow::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && rect().contains(event->pos())) {
        emit chosen();
    }
}

} // namespace lightcone::episodes
