#include "views/pages/start/lesson_path_card.h"

#include "views/common/theme/text.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>
#include <vector>

namespace lightcone::pages::start {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int frameTime = 40; ///< in milliseconds
constexpr int framesOfMessage = 20;
constexpr int messagesShown = 4; ///< two round trips

} // namespace

LessonPathCard::LessonPathCard(const common::theme::Theme& theme, LessonPathInfo path,
                               QWidget* parent)
    : QAbstractButton(parent)
    , m_theme(theme)
    , m_path(std::move(path))
{
    setCheckable(true);
    setAutoExclusive(true);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setText(m_path.title);
    setToolTip(plainTooltip(m_path.summary));
    setAccessibleName(m_path.title);
    setAccessibleDescription(m_path.holdsExperiments
                                 ? m_path.summary
                                 : (m_path.holdsChallenges    ? tr("%1 %2 of %3 challenges solved.")
                                        : m_path.holdsPuzzles ? tr("%1 %2 of %3 puzzles solved.")
                                                              : tr("%1 %2 of %3 lessons finished."))
                                       .arg(m_path.summary)
                                       .arg(m_path.finishedCount())
                                       .arg(m_path.coreLessons().size()));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
    m_frames.setInterval(frameTime);
    connect(&m_frames, &QTimer::timeout, this, [this] {
        if (++m_frame == messagesShown * framesOfMessage) {
            m_frames.stop();
        }
        update(clusterRect().adjusted(-2, -2, 2, 2));
    });
    connect(this, &QAbstractButton::clicked, this, &LessonPathCard::startAnimation);
    if (m_path.hasCluster) {
        addRunButton();
    }
}

void LessonPathCard::addRunButton()
{
    m_run = new QPushButton(tr("Run"), this);
    m_run->setObjectName(QStringLiteral("run_") + m_path.id);
    m_run->setAccessibleName(tr("Run a cluster: %1").arg(m_path.title));
    m_run->setToolTip(
        tr("Starts a cluster with traffic, in which you can crash nodes and cut links"));
    m_run->setProperty("onCard", true);
    m_run->setAutoDefault(true); // so that Enter presses the button
    connect(m_run, &QPushButton::clicked, this, &LessonPathCard::runRequested);
}

void LessonPathCard::resizeEvent(QResizeEvent* /*event*/)
{
    if (m_run != nullptr) {
        constexpr QSize size(46, 26);
        m_run->setGeometry({QPoint(width() - Space::small - size.width(), Space::small), size});
    }
}

void LessonPathCard::startAnimation()
{
    if (!isBanner() && !m_theme.reducedMotion() && !m_frames.isActive()) {
        m_frame = 0;
        m_frames.start();
    }
}

void LessonPathCard::enterEvent(QEnterEvent* event)
{
    QAbstractButton::enterEvent(event);
    startAnimation();
}

void LessonPathCard::showEvent(QShowEvent* event)
{
    QAbstractButton::showEvent(event);
    if (isChecked()) {
        startAnimation();
    }
}

QRect LessonPathCard::clusterRect() const
{
    const int room = (m_run != nullptr ? m_run->x() : width()) - Space::medium - Space::tight;
    return {Space::medium, Space::medium, std::min(100, room), height() - 2 * Space::medium - 88};
}

std::optional<double> LessonPathCard::titleSize() const
{
    for (const auto size : {FontSize::large, FontSize::body, FontSize::small}) {
        const QFontMetricsF metrics(m_theme.font(Typeface::UiBold, size));
        if (metrics.horizontalAdvance(m_path.title) <= width() - 2 * Space::medium) {
            return size;
        }
    }
    return std::nullopt;
}

void LessonPathCard::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const bool marked = isChecked() || hasFocus();
    painter.setPen(
        QPen(m_theme.colorOf(marked ? ColorRole::Calm : ColorRole::Line), hasFocus() ? 2 : 1));
    painter.setBrush(
        m_theme.colorOf(isChecked() || underMouse() ? ColorRole::Raised : ColorRole::Panel));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 10, 10);
    if (isBanner()) {
        paintBanner(painter);
        return;
    }

    const auto room = rect().adjusted(Space::medium, Space::medium, -Space::medium, -Space::medium);
    const auto line = [&](int fromBottom, int height, Typeface face, double size, ColorRole color,
                          int align, const QString& text) {
        const QRect place(room.left(), room.bottom() - fromBottom, room.width(), height);
        painter.setFont(m_theme.font(face, size));
        painter.setPen(m_theme.colorOf(color));
        painter.drawText(place, align | Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(text, Qt::ElideRight, place.width()));
    };
    paintCluster(painter, clusterRect());
    line(84, 22, Typeface::UiBold, titleSize().value_or(FontSize::small), ColorRole::Text,
         Qt::AlignLeft, m_path.title);
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::small));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    const int summaryHeight = m_path.holdsExperiments ? 46 : 34; // experiments have no progress bar
    painter.drawText(QRect(room.left(), room.bottom() - 61, room.width(), summaryHeight),
                     Qt::TextWordWrap, m_path.summary);

    const auto count = static_cast<int>(m_path.coreLessons().size());
    if (m_path.holdsExperiments) {
        line(16, 18, Typeface::Ui, FontSize::small, ColorRole::Muted, Qt::AlignLeft,
             tr("%n experiments", nullptr, count));
        return;
    }
    paintProgressBar(painter, QRectF(room.left(), room.bottom() - 24, room.width(), 4));
    const auto progress = (m_path.holdsChallenges ? tr("%1 of %n challenges", nullptr, count)
                                                  : tr("%1 of %n lessons", nullptr, count))
                              .arg(m_path.finishedCount());
    line(16, 18, Typeface::Ui, FontSize::small, ColorRole::Muted, Qt::AlignLeft, progress);
    const auto minutes = tr("%1 min").arg(m_path.minutes());
    if (m_path.minutes() > 0
        && painter.fontMetrics().horizontalAdvance(progress + u' ' + minutes) <= room.width()) {
        line(16, 18, Typeface::Ui, FontSize::small, ColorRole::Muted, Qt::AlignRight, minutes);
    }
}

void LessonPathCard::paintProgressBar(QPainter& painter, const QRectF& bar) const
{
    const auto count = static_cast<int>(m_path.coreLessons().size());
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colorOf(ColorRole::Line));
    painter.drawRoundedRect(bar, 2, 2);
    if (m_path.finishedCount() > 0) {
        painter.setBrush(m_theme.colorOf(ColorRole::Good));
        painter.drawRoundedRect(
            QRectF(bar.topLeft(),
                   QSizeF(bar.width() * m_path.finishedCount() / count, bar.height())),
            2, 2);
    }
}

void LessonPathCard::paintBanner(QPainter& painter) const
{
    constexpr int barWidth = 120;
    auto room = rect().adjusted(Space::medium, 0, -Space::medium, 0);
    const auto write = [&](const QString& text, Typeface face, double size, ColorRole color,
                           int align) {
        painter.setFont(m_theme.font(face, size));
        painter.setPen(m_theme.colorOf(color));
        painter.drawText(room, align | Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(text, Qt::ElideRight, room.width()));
        return painter.fontMetrics().horizontalAdvance(text) + Space::medium;
    };
    const auto progress = tr("%1 of %n solved", nullptr, static_cast<int>(m_path.lessons.size()))
                              .arg(m_path.finishedCount());
    room.setLeft(
        room.left()
        + write(m_path.title, Typeface::UiBold, FontSize::large, ColorRole::Text, Qt::AlignLeft));
    room.setRight(room.right()
                  - write(progress, Typeface::Ui, FontSize::small, ColorRole::Muted, Qt::AlignRight)
                  - barWidth);
    write(m_path.summary, Typeface::Ui, FontSize::small, ColorRole::Muted, Qt::AlignLeft);
    paintProgressBar(painter, QRectF(room.right(), height() / 2.0 - 2, barWidth, 4));
}

void LessonPathCard::paintCluster(QPainter& painter, const QRectF& room) const
{
    struct Dot
    {
        QPointF at;
        int column = 0;
    };
    std::vector<Dot> nodes;
    const auto& [ring, columns] = m_path.cluster;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        const int count = columns[column];
        for (int i = 0; i < count; ++i) {
            const double angle = 2 * std::numbers::pi * i / count;
            const double across = (static_cast<double>(column) + 0.5)
                / static_cast<double>(std::max<std::size_t>(columns.size(), 2));
            const auto at = ring ? room.center()
                    + QPointF(std::sin(angle) * (room.width() / 2 - 10),
                              -std::cos(angle) * (room.height() / 2 - 6))
                                 : QPointF(room.left() + across * room.width(),
                                           room.top() + (i + 0.5) / count * room.height());
            nodes.push_back({at, static_cast<int>(column)});
        }
    }
    painter.setPen(QPen(m_theme.colorOf(ColorRole::Line), 1));
    for (const auto& one : nodes) {
        for (const auto& other : nodes) {
            if (ring || other.column == one.column + 1) {
                painter.drawLine(one.at, other.at);
            }
        }
    }
    if (m_frames.isActive()) {
        const bool back = m_frame / framesOfMessage % 2 == 1;
        const double way = static_cast<double>(m_frame % framesOfMessage) / framesOfMessage;
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.colorOf(back ? ColorRole::Good : ColorRole::Calm));
        for (const auto& node : nodes) {
            if (const auto first = nodes.front().at; ring || node.column == 1) {
                painter.drawEllipse(first + (node.at - first) * (back ? 1 - way : way), 2.5, 2.5);
            }
        }
    }
    painter.setPen(QPen(m_theme.colorOf(ColorRole::Calm), 1.5));
    const double height = ring ? 10 : 7;
    bool first = true;
    for (const auto& node : nodes) {
        painter.setBrush(m_theme.colorOf(first ? ColorRole::Calm : ColorRole::Panel));
        painter.drawRoundedRect(QRectF(node.at - QPointF(9, height / 2), QSizeF(18, height)), 3, 3);
        first = false;
    }
}

} // namespace lightcone::pages::start
