#include "views/pages/start/start_page.h"

#include "views/common/run/files/file_set.h"
#include "views/common/run/lesson_search.h"
#include "views/common/theme/text.h"

#include <QCollator>
#include <QCoreApplication>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::pages::start {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int fileRole = Qt::UserRole;
constexpr int pathRole = Qt::UserRole + 1;
constexpr int narrowest = 142; ///< the minimum width of a card, in pixels
constexpr int maxColumns = 6;
constexpr int maxRecentFiles = 5;
constexpr int minListHeight = 150;
constexpr int sideWidth = 290;
constexpr QSize topicSize(226, 28);

QLabel* label(const QString& text, const char* kind, QWidget* parent)
{
    auto* made = new QLabel(text, parent);
    made->setProperty("kind", kind);
    made->setWordWrap(true);
    return made;
}

/// Wraps the content in a transparent scroll area, so that the page's background stays visible.
QScrollArea* scrollable(QWidget* content)
{
    auto* area = new QScrollArea(content->parentWidget());
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setWidgetResizable(true);
    area->setWidget(content);
    area->viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    return area;
}

} // namespace

StartPage::StartPage(const common::theme::Theme& theme, const std::vector<StartOption>& options,
                     QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(tr("Start page"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    auto* side = scrollable(makeSidebar(options));
    side->setFixedWidth(sideWidth);
    row->addWidget(side);
    row->addWidget(scrollable(makeLessonArea()), 1);
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        showLessons();
        update();
    });
}

QWidget* StartPage::makeSidebar(const std::vector<StartOption>& options)
{
    auto* side = new QWidget(this);
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(Space::section, Space::section, Space::section, Space::section);
    column->setSpacing(Space::small);
    column->addWidget(label(QStringLiteral("Lightcone"), "lessonTitle", side));
    column->addWidget(label(tr("See how distributed systems agree, fail and recover. Then break "
                               "them yourself."),
                            "muted", side));
    column->addSpacing(Space::medium);
    for (const auto& way : options) {
        column->addWidget(new StartOptionButton(m_theme, way, side));
    }
    column->addSpacing(Space::medium);
    m_recent = new QVBoxLayout;
    m_recent->setSpacing(Space::tight);
    column->addLayout(m_recent);
    column->addStretch(1);
    column->addWidget(label(tr("Esc leaves this page."), "faint", side));
    return side;
}

QWidget* StartPage::makeLessonArea()
{
    auto* course = new QWidget(this);
    auto* column = new QVBoxLayout(course);
    column->setContentsMargins(Space::section, Space::section, Space::section, Space::wide);
    column->setSpacing(Space::medium);
    auto* head = new QHBoxLayout;
    auto* words = new QVBoxLayout;
    words->addWidget(label(tr("Learn by breaking things"), "lessonTitle", course));
    words->addWidget(label(tr("Each lesson takes a few minutes. Everything you see is the real "
                              "code running."),
                           "muted", course));
    head->addLayout(words, 1);
    m_continue = new QPushButton(course);
    m_continue->setProperty("primary", true);
    m_continue->setProperty("large", true);
    connect(m_continue, &QPushButton::clicked, this, [this] {
        if (const auto* lesson = nextLesson()) {
            emit pathFollowed(nextPath()->id);
            emit fileRequested(lesson->file);
        }
    });
    head->addWidget(m_continue);
    column->addLayout(head);
    column->addLayout(makeSearch());
    m_grid = new QGridLayout;
    m_grid->setSpacing(Space::medium);
    column->addLayout(m_grid);
    m_missing = label({}, "muted", course);
    m_missing->setObjectName(QStringLiteral("missingPaths"));
    m_missing->hide();
    column->addWidget(m_missing);
    m_heading = label({}, "title", course);
    m_heading->setObjectName(QStringLiteral("heading"));
    m_heading->setTextFormat(Qt::PlainText);
    column->addWidget(m_heading);
    m_lessons = new QTreeWidget(course);
    m_lessons->setColumnCount(4);
    m_lessons->setMinimumHeight(minListHeight);
    m_lessons->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_lessons->setHeaderHidden(true);
    m_lessons->setRootIsDecorated(false);
    m_lessons->setUniformRowHeights(true);
    m_lessons->setAllColumnsShowFocus(true);
    m_lessons->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_lessons->header()->setStretchLastSection(false);
    m_lessons->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_lessons->header()->setSectionResizeMode(2, QHeaderView::Stretch);
    connect(m_lessons, &QTreeWidget::itemClicked, this, &StartPage::openLesson);
    m_lessons->installEventFilter(this);
    makeTopics();
    // The scroll area adds up size hints. The lists get their own layout, because a layout's size
    // hint includes their minimum height.
    auto* lists = new QVBoxLayout;
    lists->addWidget(m_lessons);
    lists->addWidget(m_topics);
    column->addLayout(lists, 1);
    return course;
}

QLayout* StartPage::makeSearch()
{
    m_search = new QLineEdit(this);
    m_search->setPlaceholderText(tr("Search the lessons: CAP, consistent hashing, rollback…"));
    m_search->setAccessibleName(tr("Search the lessons"));
    m_search->setClearButtonEnabled(true);
    m_search->installEventFilter(this);
    m_index = new QPushButton(tr("All topics"), this);
    m_index->setObjectName(QStringLiteral("index"));
    m_index->setCheckable(true);
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        m_index->setChecked(false);
        showLessons();
    });
    connect(m_index, &QPushButton::clicked, this, [this] {
        const QSignalBlocker quiet(m_search);
        m_search->clear();
        showLessons();
    });
    auto* row = new QHBoxLayout;
    row->setSpacing(Space::medium);
    row->addWidget(m_search, 1);
    row->addWidget(m_index);
    return row;
}

void StartPage::makeTopics()
{
    m_topics = new QListWidget(this);
    m_topics->setAccessibleName(tr("All topics"));
    m_topics->setFlow(QListView::LeftToRight);
    m_topics->setWrapping(true);
    m_topics->setResizeMode(QListView::Adjust);
    m_topics->setGridSize(topicSize);
    m_topics->setCursor(Qt::PointingHandCursor);
    m_topics->hide();
    // The search is deferred, so that the key that chooses a topic does not also open a lesson.
    const auto look = [this](const QListWidgetItem* item) {
        QTimer::singleShot(0, this, [this, topic = item->text()] {
            m_search->setText(topic);
            m_search->setFocus();
        });
    };
    connect(m_topics, &QListWidget::itemClicked, this, look);
    connect(m_topics, &QListWidget::itemActivated, this, look);
}

/// Lists the topics of all lessons. In Chinese, the English terms follow the Chinese terms, because
/// textbooks use both.
void StartPage::listTopics()
{
    const bool chinese = QLocale().language() == QLocale::Chinese;
    QStringList terms;
    for (const auto& path : m_paths) {
        for (const auto& lesson : path.lessons) {
            for (const auto& topic : lesson.topics) {
                if ((chinese || !common::run::hasIdeographs(topic))
                    && !terms.contains(topic, Qt::CaseInsensitive)) {
                    terms << topic;
                }
            }
        }
    }
    const QCollator collator;
    std::ranges::sort(terms, [&](const QString& one, const QString& other) {
        const bool first = common::run::hasIdeographs(one);
        return first != common::run::hasIdeographs(other)
            ? first
            : collator.compare(one.toCaseFolded(), other.toCaseFolded()) < 0;
    });
    m_topics->clear();
    for (const auto& term : terms) {
        auto* item = new QListWidgetItem(term, m_topics);
        item->setSizeHint(topicSize);
        item->setToolTip(plainTooltip(term));
    }
    m_index->setHidden(terms.isEmpty());
}

void StartPage::setPaths(std::vector<LessonPathInfo> paths)
{
    m_paths = std::move(paths);
    std::erase_if(m_paths, [](const LessonPathInfo& path) { return path.lessons.empty(); });
    std::ranges::stable_sort(m_paths, {}, &LessonPathInfo::holdsPuzzles);
    for (auto* card : m_cards) {
        delete card;
    }
    m_cards.clear();
    for (const auto& path : m_paths) {
        auto* card = new LessonPathCard(m_theme, path, this);
        const auto place = static_cast<int>(m_cards.size());
        connect(card, &QAbstractButton::clicked, this, [this, place] {
            selectPath(place);
            scrollToLessons();
        });
        connect(card, &LessonPathCard::runRequested, this,
                [this, id = path.id] { emit clusterRequested(id); });
        m_cards.push_back(card);
        card->show();
    }
    layOutCards();
    listTopics();
    selectPath(std::clamp(m_chosen, 0, std::max(static_cast<int>(m_paths.size()) - 1, 0)));
}

/// Scrolls the page to the list of lessons. Qt makes the list's current row visible.
void StartPage::scrollToLessons()
{
    findChildren<QScrollArea*>().back()->ensureWidgetVisible(m_lessons, 0, Space::small);
}

void StartPage::layOutCards()
{
    const int room = width() - sideWidth - 2 * Space::section;
    const int columns = std::clamp(room / (narrowest + Space::medium), 1, maxColumns);
    int place = 0;
    for (auto* card : m_cards) {
        if (card->isBanner()) {
            place += (columns - place % columns) % columns;
        }
        const int span = card->isBanner() ? columns : 1;
        m_grid->addWidget(card, place / columns, place % columns, 1, span);
        place += span;
    }
    for (int column = 0; column < maxColumns; ++column) {
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
    }
}

void StartPage::setRecent(const QStringList& files)
{
    while (auto* item = m_recent->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    if (files.isEmpty()) {
        return;
    }
    m_recent->addWidget(label(tr("Recent"), "section", this));
    for (const auto& file : files.mid(0, maxRecentFiles)) {
        auto* button = new QPushButton(common::run::nameOfFileSet(file), this);
        button->setProperty("link", true);
        button->setToolTip(plainTooltip(file));
        // Postponed, because opening a file replaces these buttons.
        connect(
            button, &QPushButton::clicked, this, [this, file] { emit fileRequested(file); },
            Qt::QueuedConnection);
        m_recent->addWidget(button, 0, Qt::AlignLeft);
    }
}

void StartPage::setMissingText(const QString& sentence)
{
    m_missing->setText(sentence);
    m_missing->setHidden(sentence.isEmpty());
}

const LessonInfo* StartPage::nextLesson() const
{
    const auto* path = nextPath();
    return path != nullptr ? &path->lessons[static_cast<std::size_t>(path->nextLessonIndex())]
                           : nullptr;
}

const LessonPathInfo* StartPage::nextPath() const
{
    // Prefer the chosen path. If it is finished, use the first path with an unfinished lesson.
    const auto left = [](const LessonPathInfo& path) {
        return path.nextLessonIndex() < static_cast<int>(path.lessons.size());
    };
    const auto chosen = m_paths.begin() + std::min<std::ptrdiff_t>(m_chosen, std::ssize(m_paths));
    const auto path = chosen != m_paths.end() && left(*chosen)
        ? chosen
        : std::find_if(m_paths.begin(), m_paths.end(), left);
    return path == m_paths.end() ? nullptr : &*path;
}

void StartPage::selectPath(int path)
{
    m_chosen = path;
    if (path >= 0 && path < static_cast<int>(m_cards.size())) {
        m_cards[static_cast<std::size_t>(path)]->setChecked(true);
    }
    showLessons();
}

void StartPage::takeFocus()
{
    m_search->clear();
    if (m_index->isChecked()) {
        m_index->click();
    }
    m_lessons->setFocus();
}

void StartPage::showLessons()
{
    const auto* requested = nextLesson();
    m_continue->setVisible(requested != nullptr);
    if (requested != nullptr) {
        const bool begun = std::ranges::any_of(m_paths, [](const LessonPathInfo& each) {
            return std::ranges::any_of(each.lessons, &LessonInfo::finished);
        });
        m_continue->setText((begun ? tr("Continue: %1") : tr("Start: %1")).arg(requested->title));
    }
    m_lessons->clear();
    const bool searches = !m_search->text().trimmed().isEmpty();
    const bool index = m_index->isChecked();
    for (auto* card : m_cards) {
        card->setHidden(searches || index);
    }
    m_topics->setVisible(index);
    m_lessons->setHidden(index);
    m_index->setText(index ? tr("All paths") : tr("All topics"));
    m_heading->setText(index ? tr("Topics") : QString());
    if (searches) {
        showSearchResults();
    } else if (!index && m_chosen < static_cast<int>(m_paths.size())) {
        showPath(m_paths[static_cast<std::size_t>(m_chosen)]);
    }
    m_lessons->setAccessibleName(m_heading->text());
}

QTreeWidgetItem* StartPage::addLesson(const LessonInfo& lesson, const QString& mark,
                                      const QString& aside)
{
    auto* item = new QTreeWidgetItem(
        m_lessons,
        {lesson.finished ? QStringLiteral("✓") : mark, lesson.title, lesson.question, aside});
    item->setData(0, fileRole, lesson.file);
    item->setData(0, Qt::AccessibleTextRole, lesson.finished ? tr("finished") : mark);
    item->setForeground(0, m_theme.colorOf(lesson.finished ? ColorRole::Good : ColorRole::Muted));
    auto font = m_theme.font(Typeface::Ui, FontSize::body);
    font.setWeight(QFont::DemiBold);
    item->setFont(1, font);
    item->setForeground(2, m_theme.colorOf(ColorRole::Muted));
    item->setForeground(3, m_theme.colorOf(ColorRole::Muted));
    item->setToolTip(2, plainTooltip(lesson.question));
    item->setSizeHint(0, {0, 30});
    return item;
}

void StartPage::showPath(const LessonPathInfo& path)
{
    m_heading->setText(
        (path.holdsChallenges ? tr("%1: choose a challenge, and solve it in any language")
             : path.holdsPuzzles
             ? tr("%1: exploit a bug in few choices; the shortest puzzles come first")
             : path.holdsExperiments ? tr("%1: each experiment compares many runs")
                                     : tr("%1: the lessons build on each other"))
            .arg(path.title));
    const auto core = static_cast<int>(path.coreLessons().size());
    int number = 0;
    for (const auto& lesson : path.lessons) {
        if (number == core) {
            auto* deeper = new QTreeWidgetItem(
                m_lessons, {{}, tr("In depth"), tr("In any order, when you want to know more")});
            deeper->setFlags(Qt::NoItemFlags);
            deeper->setSizeHint(0, {0, 30});
            for (int column = 0; column < m_lessons->columnCount(); ++column) {
                deeper->setBackground(column, m_theme.colorOf(ColorRole::Raised));
                deeper->setForeground(column, m_theme.colorOf(ColorRole::Muted));
            }
        }
        const bool isNext = number == path.nextLessonIndex();
        const auto mark = isNext                            ? QStringLiteral("▶")
            : path.holdsChallenges || path.holdsExperiments ? QString()
            : number < core                                 ? QString::number(number + 1)
                                                            : QString();
        auto* item = addLesson(lesson, mark,
                               lesson.minutes > 0 ? tr("%1 min").arg(lesson.minutes) : QString());
        item->setData(0, pathRole, path.id);
        if (isNext) {
            item->setData(0, Qt::AccessibleTextRole, tr("next"));
            item->setForeground(0, m_theme.colorOf(ColorRole::Cursor));
        }
        if (isNext || number == 0) {
            m_lessons->setCurrentItem(item);
        }
        ++number;
    }
}

void StartPage::showSearchResults()
{
    struct Hit
    {
        int rank = 0;
        const LessonInfo* lesson = nullptr;
        const LessonPathInfo* path = nullptr;
    };
    const auto typed = m_search->text().trimmed();
    std::vector<Hit> hits;
    for (const auto& path : m_paths) {
        for (const auto& lesson : path.lessons) {
            if (const int rank = common::run::searchRank(
                    typed, common::run::SearchableLesson::fromLesson(lesson, lesson.file),
                    path.title);
                rank > 0 && !lesson.borrowed) {
                hits.push_back({rank, &lesson, &path});
            }
        }
    }
    std::ranges::stable_sort(hits, std::greater(), &Hit::rank);
    m_heading->setText((hits.empty()
                            ? tr("No lesson matches “%1”. Try another word, or browse all topics.")
                            : tr("Lessons about “%1”"))
                           .arg(typed));
    for (const auto& hit : hits) {
        addLesson(*hit.lesson, {}, hit.path->title);
    }
    m_lessons->setCurrentItem(m_lessons->topLevelItem(0));
}

/// Lets an input method, such as Pinyin, compose text in the search field while the list has the
/// focus. The focus moves only when the text is complete, because a move ends the composition.
bool StartPage::forwardInputMethod(QEvent& event)
{
    if (event.type() == QEvent::InputMethodQuery) {
        auto& query = static_cast<QInputMethodQueryEvent&>(event);
        QCoreApplication::sendEvent(m_search, &query);
        const auto offset = m_search->mapTo(this, QPoint()) - m_lessons->mapTo(this, QPoint());
        query.setValue(
            Qt::ImCursorRectangle,
            m_search->inputMethodQuery(Qt::ImCursorRectangle).toRect().translated(offset));
        return true;
    }
    if (event.type() == QEvent::InputMethod) {
        QCoreApplication::sendEvent(m_search, &event);
        const auto& input = static_cast<const QInputMethodEvent&>(event);
        if (!input.commitString().isEmpty() && input.preeditString().isEmpty()) {
            m_search->setFocus();
        }
        return true;
    }
    return false;
}

/// Sends letters to the search field and arrow keys to the list of lessons, whichever of the two
/// has the focus.
bool StartPage::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_lessons && forwardInputMethod(*event)) {
        return true;
    }
    if (event->type() != QEvent::KeyPress) {
        return false;
    }
    const auto* key = static_cast<QKeyEvent*>(event);
    if (watched == m_search && (key->key() == Qt::Key_Down || key->key() == Qt::Key_Up)) {
        QCoreApplication::sendEvent(m_lessons, event);
        return true;
    }
    if (watched == m_lessons && key->key() >= Qt::Key_Home && key->key() <= Qt::Key_PageDown) {
        // On a small screen, the row that the list selects next can be below the page's edge.
        QTimer::singleShot(0, this, &StartPage::scrollToLessons);
    }
    if (watched == m_lessons && !key->text().isEmpty() && key->text().front().isLetterOrNumber()
        && !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier))) {
        m_search->setFocus();
        m_search->insert(key->text());
        return true;
    }
    return false;
}

void StartPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        if (m_index->isChecked()) {
            m_index->click();
        } else if (!m_search->text().isEmpty()) {
            m_search->clear();
        } else {
            emit leaveRequested();
        }
        return;
    }
    const bool enters = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    // On a path's card, Enter opens the next lesson of this path.
    const auto card = std::ranges::find_if(m_cards, &QWidget::hasFocus);
    if (enters && card != m_cards.end()) {
        selectPath(static_cast<int>(card - m_cards.begin()));
    }
    if (enters && (m_lessons->hasFocus() || m_search->hasFocus() || card != m_cards.end())
        && m_lessons->currentItem() != nullptr) {
        openLesson(m_lessons->currentItem());
        return;
    }
    QWidget::keyPressEvent(event);
}

void StartPage::openLesson(const QTreeWidgetItem* item)
{
    if (const auto file = item->data(0, fileRole).toString(); !file.isEmpty()) {
        emit pathFollowed(item->data(0, pathRole).toString());
        emit fileRequested(file);
    }
}

void StartPage::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), m_theme.colorOf(ColorRole::Background));
    painter.fillRect(QRect(0, 0, sideWidth, height()), m_theme.colorOf(ColorRole::Panel));
    painter.fillRect(QRect(sideWidth - 1, 0, 1, height()), m_theme.colorOf(ColorRole::Line));
}

void StartPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    layOutCards();
}

} // namespace lightcone::pages::start
