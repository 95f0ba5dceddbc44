#include "views/pages/compare/puzzle_page.h"

#include "views/common/theme/text.h"
#include "views/panels/inspector/code_view.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>

namespace lightcone::pages::compare {

using common::theme::Space;

namespace {

constexpr int puzzleColumnWidth = 340;
constexpr int choiceTextWidth = puzzleColumnWidth - 72; ///< excludes margins and the scroll bar
constexpr int ruleCardLines = 8;

QLabel* addPuzzleLabel(QBoxLayout& layout, const QString& text, const char* kind)
{
    auto* label = new QLabel(text);
    label->setProperty("kind", QString::fromLatin1(kind));
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setMinimumWidth(1);
    layout.addWidget(label);
    return label;
}

} // namespace

PuzzlePage::PuzzlePage(const common::theme::Theme& theme, SolvedPuzzle puzzle, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_puzzle(std::move(puzzle))
    , m_choices(new QListWidget(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAccessibleName(m_puzzle.title);
    setFocusProxy(m_choices);
    auto* stage = new QVBoxLayout;
    stage->setContentsMargins(Space::medium, Space::medium, Space::medium, Space::medium);
    stage->setSpacing(Space::small);
    for (std::size_t side = 0; side < m_cards.size(); ++side) {
        m_cards.at(side) = new PuzzleRunCard(theme, q(review().runNames.at(side)),
                                             m_puzzle.runs.at(side), m_puzzle.translate, this);
        m_cards.at(side)->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        stage->addWidget(m_cards.at(side), 1);
    }
    if (!review().rule.empty()) {
        stage->addWidget(makeRuleCard());
    }
    auto* both = new QHBoxLayout(this);
    both->setContentsMargins(0, 0, 0, 0);
    both->setSpacing(0);
    both->addWidget(makeColumn());
    both->addLayout(stage, 1);

    fillChoices();
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        fillChoices();
        update();
    });
    connect(m_choices, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0) {
            showMoment(review().choices.at(static_cast<std::size_t>(row)).moment);
        }
    });
    if (review().findings.empty()) {
        m_choices->setCurrentRow(m_choices->count() - 1);
    } else {
        showFinding(review().findings.size() - 1);
    }
}

QWidget* PuzzlePage::makeColumn()
{
    auto* column = new QFrame(this);
    column->setProperty("kind", "column");
    column->setFixedWidth(puzzleColumnWidth);
    auto* rows = new QVBoxLayout(column);
    rows->setContentsMargins(Space::section, Space::wide, Space::wide, Space::wide);
    rows->setSpacing(Space::tight);
    addPuzzleLabel(*rows, m_puzzle.title, "lessonTitle");
    addPuzzleLabel(*rows, q(review().verdict), "lessonMore");
    addFindings(*rows);
    rows->addSpacing(Space::small);
    m_choices->setAccessibleName(addPuzzleLabel(*rows, tr("Your choices"), "title")->text());
    m_choices->setWordWrap(true);
    m_choices->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_choices->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    rows->addWidget(m_choices, 1);
    rows->addSpacing(Space::small);
    addButtons(*rows);
    return column;
}

void PuzzlePage::addFindings(QBoxLayout& column)
{
    for (std::size_t i = 0; i < review().findings.size(); ++i) {
        const auto& finding = review().findings[i];
        column.addSpacing(Space::small);
        addPuzzleLabel(column, q(finding.heading), "title");
        auto* link = addPuzzleLabel(column, {}, "finding");
        link->setObjectName(QStringLiteral("finding"));
        link->setTextFormat(Qt::RichText);
        link->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
        const auto write = [this, link, text = q(finding.text).toHtmlEscaped()] {
            link->setText(
                QStringLiteral("<a href=\"show\" style=\"text-decoration:none;color:%1\">%2</a>")
                    .arg(m_theme.colorOf(render::ColorRole::Calm).name(), text));
        };
        write();
        connect(&m_theme, &common::theme::Theme::changed, link, write);
        connect(link, &QLabel::linkActivated, this, [this, i] { showFinding(i); });
    }
}

void PuzzlePage::addButtons(QBoxLayout& column)
{
    auto* row = new QHBoxLayout;
    row->setSpacing(Space::small);
    auto* back = new QPushButton(tr("Go back"), this);
    back->setProperty("large", true);
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    row->addWidget(back, 1);
    if (m_puzzle.hasNextPuzzle) {
        auto* next = new QPushButton(tr("Next puzzle"), this);
        next->setProperty("large", true);
        next->setProperty("primary", true);
        connect(next, &QPushButton::clicked, this, &PuzzlePage::nextPuzzleRequested);
        row->addWidget(next, 2);
    }
    column.addLayout(row);
}

QWidget* PuzzlePage::makeRuleCard()
{
    auto* card = new QFrame(this);
    card->setProperty("kind", "sheet");
    card->setFixedHeight(ruleCardLines * fontMetrics().lineSpacing());
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(Space::wide, Space::small, Space::small, Space::small);
    row->setSpacing(Space::medium);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    row->addLayout(texts, 1);
    const auto& code = m_puzzle.code;
    addPuzzleLabel(*texts,
                   code ? tr("The rule · %1, line %2").arg(q(code->file)).arg(code->line)
                        : tr("The rule"),
                   "small");
    addPuzzleLabel(*texts, q(review().rule), "title");
    addPuzzleLabel(*texts, q(review().purposeOfRule), "muted");
    texts->addStretch(1);
    if (code) {
        auto* view = new panels::inspector::CodeView(m_theme, card);
        view->setAccessibleName(tr("Source code of this rule"));
        view->setLineWrapMode(QPlainTextEdit::WidgetWidth);
        view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        view->showLocation(*code);
        row->addWidget(view, 2);
    }
    return card;
}

void PuzzlePage::fillChoices()
{
    m_choices->ensurePolished();
    for (int row = 0; const auto& choice : review().choices) {
        auto* item =
            row < m_choices->count() ? m_choices->item(row) : new QListWidgetItem(m_choices);
        const auto text = QStringLiteral("%1. %2").arg(++row).arg(q(choice.name));
        item->setText(choice.remark.empty() ? text
                                            : text + QStringLiteral(" · ") + q(choice.remark));
        // The list's own estimate ignores its padding, and elides a text that nearly fits.
        item->setSizeHint(
            {1,
             m_choices->fontMetrics()
                     .boundingRect(0, 0, choiceTextWidth, 0, Qt::TextWordWrap, item->text())
                     .height()
                 + Space::tight});
        item->setForeground(m_theme.colorOf(choice.remark.empty() ? render::ColorRole::Muted
                                                                  : render::ColorRole::Text));
    }
}

void PuzzlePage::showFinding(std::size_t index)
{
    const auto& finding = review().findings.at(index);
    m_choices->setCurrentRow(finding.choice ? static_cast<int>(*finding.choice) : -1);
    showMoment(finding.moment);
}

void PuzzlePage::showMoment(const lessons::PuzzleReview::Moment& moment)
{
    for (std::size_t side = 0; side < m_cards.size(); ++side) {
        m_cards.at(side)->showMoment(moment.events.at(side), moment.outcomes.at(side));
    }
}

void PuzzlePage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        close();
    } else {
        QWidget::keyPressEvent(event);
    }
}

void PuzzlePage::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
}

} // namespace lightcone::pages::compare
