#include "views/pages/programs/follow_value_panel.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <numeric>

namespace lightcone::pages::programs {

namespace {

constexpr int stepRole = Qt::UserRole;

QString translatedText(const std::string& text)
{
    return common::run::ProtocolTranslations::text("program", text);
}

QString sentenceOf(const real::programs::ValueStep& step)
{
    return step.guess ? FollowValuePanel::tr("Inferred: %1").arg(translatedText(step.text))
                      : translatedText(step.text);
}

} // namespace

ValueTreeView::ValueTreeView(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setMouseTracking(true);
    setAccessibleName(tr("How the value spread between nodes"));
    parent->installEventFilter(this);
    connect(&theme, &common::theme::Theme::changed, this, &ValueTreeView::layOut);
}

void ValueTreeView::setTree(const real::programs::ValueTree& tree,
                            std::optional<std::size_t> chosen)
{
    m_tree = tree;
    m_chosen = chosen;
    layOut();
}

void ValueTreeView::layOut()
{
    const auto room = parentWidget()->size();
    const real::programs::ValueTreeStyle look{
        static_cast<double>(room.width()), static_cast<double>(room.height()), m_chosen,
        [](const std::string& text) { return translatedText(text).toStdString(); }};
    m_drawing = m_tree.steps.empty() ? render::Drawing{look.width, look.height, {}}
                                     : modules::loaded<real::programs::Module>().drawValueTree(
                                           m_tree, look, common::theme::FontMeasure(m_theme));
    resize(static_cast<int>(m_drawing.width), static_cast<int>(m_drawing.height));
    update();
}

bool ValueTreeView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize) {
        QMetaObject::invokeMethod(this, &ValueTreeView::layOut, Qt::QueuedConnection);
    }
    return QWidget::eventFilter(watched, event);
}

void ValueTreeView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
    common::theme::Painter(m_theme).paint(painter, m_drawing);
}

std::optional<std::size_t> ValueTreeView::stepAt(QPointF at) const
{
    const auto subject = m_drawing.hitTest({at.x(), at.y()});
    return subject.kind == render::HitTarget::Kind::Event ? std::optional(subject.count)
                                                          : std::nullopt;
}

void ValueTreeView::mouseMoveEvent(QMouseEvent* event)
{
    const auto step = stepAt(event->position());
    setCursor(step ? Qt::PointingHandCursor : Qt::ArrowCursor);
    setToolTip(step ? plainTooltip(sentenceOf(m_tree.steps[*step])) : QString());
}

void ValueTreeView::mousePressEvent(QMouseEvent* event)
{
    if (const auto step = stepAt(event->position())) {
        emit stepChosen(static_cast<int>(*step));
    }
}

FollowValuePanel::FollowValuePanel(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                                   common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_cursor(cursor)
    , m_run(run)
    , m_what(new QLabel(this))
    , m_values(new QComboBox(this))
    , m_count(new QLabel(this))
    , m_headline(new QLabel(this))
    , m_scroll(new QScrollArea(this))
    , m_view(new ValueTreeView(theme, m_scroll->viewport()))
    , m_steps(new QListWidget(this))
    , m_evidence(new QLabel(this))
    , m_worker([this](FollowJob& order) {
        const auto& module = modules::loaded<real::programs::Module>();
        auto story = module.followValue(*order.trace, order.last, order.value);
        if (!story && order.value && order.why == FollowTrigger::Offered) {
            story = module.followValue(*order.trace, order.last, std::nullopt);
        }
        QMetaObject::invokeMethod(
            this, [this, order, story] { receiveValueTree(order, story); }, Qt::QueuedConnection);
        return false;
    })
{
    m_scroll->setWidget(m_view);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_steps->setAccessibleName(tr("History of the value"));
    m_steps->setWordWrap(true);
    m_steps->setTextElideMode(Qt::ElideNone);
    m_steps->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_steps->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_steps->setSpacing(2);
    m_evidence->setProperty("kind", "small");
    m_evidence->setTextFormat(Qt::PlainText);
    m_evidence->setWordWrap(true);
    auto* words = new QVBoxLayout;
    words->addWidget(m_steps, 1);
    words->addWidget(m_evidence);
    auto* body = new QHBoxLayout;
    body->addWidget(m_scroll, 7);
    body->addLayout(words, 3);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(common::theme::Space::small, common::theme::Space::small,
                               common::theme::Space::small, 0);
    layout->addLayout(makeHead());
    layout->addLayout(body, 1);
    connect(m_view, &ValueTreeView::stepChosen, this,
            [this](int step) { chooseStep(static_cast<std::size_t>(step)); });
    connect(m_steps, &QListWidget::currentRowChanged, this, &FollowValuePanel::selectRow);
    connect(m_steps, &QListWidget::itemClicked, this, [this] { selectRow(m_steps->currentRow()); });
    connect(&theme, &common::theme::Theme::changed, this, &FollowValuePanel::listSteps);
    m_again.setSingleShot(true);
    m_again.setInterval(500);
    connect(&m_again, &QTimer::timeout, this, [this] {
        if (!m_worker.idle()) {
            m_again.start();
        } else if (isVisible() && m_run.eventCount() != m_events) {
            submitJob(m_value, FollowTrigger::Grown);
        }
    });
    connect(&run, &common::run::RunView::branchChanged, this, &FollowValuePanel::clearValueTree);
    connect(&run, &common::run::RunView::changed, this, [this] {
        if (isVisible() && !m_again.isActive()) {
            m_again.start();
        }
    });
}

QLayout* FollowValuePanel::makeHead()
{
    m_values->setEditable(true);
    m_values->setInsertPolicy(QComboBox::NoInsert);
    m_values->setCompleter(nullptr);
    m_values->setMinimumContentsLength(7);
    m_values->setAccessibleName(tr("The value to follow"));
    m_values->setToolTip(tr("Lists the values with anomalies. You can also type any other value."));
    const auto typed = [this] {
        bool isNumber = false;
        const auto value = m_values->currentText().trimmed().toLongLong(&isNumber);
        submitJob(isNumber ? std::optional<std::int64_t>(value) : std::nullopt,
                  FollowTrigger::Typed);
    };
    connect(m_values, &QComboBox::activated, this, typed);
    connect(m_values->lineEdit(), &QLineEdit::returnPressed, this, typed);
    m_count->setProperty("kind", "small");
    m_headline->setObjectName(QStringLiteral("storyHeadline"));
    m_headline->setProperty("kind", "title");
    m_headline->setTextFormat(Qt::PlainText);
    m_headline->setWordWrap(true);
    auto* head = new QHBoxLayout;
    head->setSpacing(common::theme::Space::small);
    head->addWidget(m_headline, 1);
    head->addWidget(m_what);
    head->addWidget(m_values);
    head->addWidget(m_count);
    return head;
}

void FollowValuePanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_again.start();
}

void FollowValuePanel::followValue(std::optional<std::int64_t> value)
{
    submitJob(value, FollowTrigger::Offered);
}

void FollowValuePanel::clear()
{
    m_value.reset();
    clearValueTree();
}

void FollowValuePanel::clearValueTree()
{
    m_events = 0;
    m_values->clear();
    m_count->clear();
    receiveValueTree({m_run.trace(), {}, {}, FollowTrigger::Grown, ++m_jobCount}, fail({}));
}

void FollowValuePanel::submitJob(std::optional<std::int64_t> value, FollowTrigger why)
{
    if (m_run.trace() && modules::load<real::programs::Module>()) {
        m_events = m_run.eventCount();
        m_worker.submit({m_run.trace(), EventId(m_events), value, why, ++m_jobCount});
    }
}

void FollowValuePanel::receiveValueTree(const FollowJob& order,
                                        const Result<real::programs::ValueTree>& tree)
{
    if (order.number != m_jobCount
        || !m_valueTree.setIfCurrent(order.trace, tree ? std::optional(*tree) : std::nullopt)) {
        return;
    }
    m_headline->setText(tree ? translatedText(tree->headline)
                             : common::run::errorMessage(tree.error(), "program"));
    m_evidence->setText(tree ? translatedText(tree->evidence) : QString());
    m_view->setTree(m_valueTree->value_or(real::programs::ValueTree{}), std::nullopt);
    listSteps();
    render::Highlight highlight;
    if (tree) {
        m_value = tree->subject;
        listValues();
        for (const auto& step : tree->steps) {
            if (step.message) {
                highlight.messages.push_back(step.message);
            }
        }
    }
    emit highlightChanged(highlight);
    if (tree && order.why != FollowTrigger::Grown) {
        emit valueTreeShown();
        chooseStep(tree->cause.value_or(0));
        showInterval();
    }
}

void FollowValuePanel::listValues()
{
    if (!*m_valueTree) {
        return;
    }
    const auto lost = static_cast<int>((*m_valueTree)->lost.size());
    m_what->setText((*m_valueTree)->ofCounter ? tr("Finding") : tr("Value"));
    m_count->setText(lost == 0                       ? QString()
                         : (*m_valueTree)->ofCounter ? tr("of %1").arg(lost)
                                                     : tr("%1 missing").arg(lost));
    if (m_values->hasFocus() && m_values->lineEdit()->isModified()) {
        return; // the user is typing
    }
    m_values->clear();
    for (const auto value : (*m_valueTree)->lost) {
        m_values->addItem(QString::number(value));
    }
    const auto text = QString::number((*m_valueTree)->subject);
    m_values->setCurrentIndex(m_values->findText(text));
    m_values->setEditText(text);
}

/// Lists the value's propagation steps in time order. Nodes that the value never reached come last.
void FollowValuePanel::listSteps()
{
    const QSignalBlocker quiet(m_steps);
    m_steps->clear();
    if (!*m_valueTree) {
        return;
    }
    const auto& steps = (*m_valueTree)->steps;
    std::vector<std::size_t> places(steps.size());
    std::iota(places.begin(), places.end(), 0);
    std::ranges::stable_sort(places, {}, [&](std::size_t place) {
        const bool never = steps[place].delivery == real::programs::ValueStep::Delivery::Never;
        return std::tuple(never, never && !steps[place].isFailurePoint,
                          never ? EventId{} : steps[place].event);
    });
    for (const auto place : places) {
        const auto& step = steps[place];
        auto* item = new QListWidgetItem(sentenceOf(step), m_steps);
        item->setData(stepRole, static_cast<qulonglong>(place));
        const bool bad =
            step.isFailurePoint && step.status == real::programs::ValueStep::Status::Bad;
        const bool behind =
            step.delivery == real::programs::ValueStep::Delivery::Never && !step.isFailurePoint;
        item->setForeground(m_theme.colorOf(bad ? render::ColorRole::Bad
                                                : behind ? render::ColorRole::Muted
                                                         : render::ColorRole::Text));
    }
}

/// Zooms the timeline to the messages that propagated the value.
void FollowValuePanel::showInterval()
{
    if (!*m_valueTree || !m_run.trace()) {
        return;
    }
    auto first = (*m_valueTree)->steps.front().event;
    auto last = first;
    for (const auto& step : (*m_valueTree)->steps) {
        if (step.message) {
            first = std::min(first, step.message);
            last = std::max(last,
                            step.delivery == real::programs::ValueStep::Delivery::Delivered
                                    && step.isFailurePoint && !(*m_valueTree)->ofCounter
                                ? step.message
                                : step.event);
        }
    }
    if (last.value <= m_run.eventCount()) {
        const auto from = (*m_run.trace())[first].at;
        const auto until = (*m_run.trace())[last].at;
        const auto around = std::max<Duration>((until - from) / 10, std::chrono::microseconds(100));
        m_cursor.requestRange(from - around, until + around);
    }
}

void FollowValuePanel::chooseStep(std::size_t step)
{
    for (int row = 0; row < m_steps->count(); ++row) {
        if (m_steps->item(row)->data(stepRole).toULongLong() == step) {
            const QSignalBlocker quiet(m_steps);
            m_steps->setCurrentRow(row);
            selectRow(row);
        }
    }
}

void FollowValuePanel::selectRow(int row)
{
    if (!*m_valueTree || row < 0) {
        return;
    }
    const std::size_t place = m_steps->item(row)->data(stepRole).toULongLong();
    m_view->setTree(**m_valueTree, place);
    const auto event = (*m_valueTree)->steps[place].event;
    if (event && event.value <= m_run.eventCount()) {
        m_cursor.setEvent(event, (*m_run.trace())[event].at);
    }
}

} // namespace lightcone::pages::programs
