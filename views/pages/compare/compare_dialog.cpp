#include "views/pages/compare/compare_dialog.h"

#include "views/common/theme/text.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QFileInfo>
#include <QKeyEvent>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::pages::compare {

using common::theme::Space;

namespace {

constexpr int choiceRole = Qt::UserRole + 1;

} // namespace

CompareDialog::CompareDialog(const common::theme::Theme& theme, const common::run::RunView& run,
                             const QString& path,
                             const std::vector<panels::library::LessonGroup>& shelves,
                             QWidget* parent)
    : QDialog(parent)
    , m_search(new QLineEdit(this))
    , m_list(new QListWidget(this))
    , m_settingsLabel(new QLabel(tr("With other settings:"), this))
    , m_settings(new QLineEdit(this))
    , m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this))
{
    setWindowTitle(tr("Compare with"));
    resize(560, 520);
    m_search->setPlaceholderText(tr("Search branches and scenarios"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_search->setClearButtonEnabled(true);
    m_settings->setPlaceholderText(QStringLiteral("seed=7 nodes=5"));
    m_settings->setFont(theme.font(render::Typeface::Data, common::theme::FontSize::small));
    m_settings->setToolTip(
        tr("Settings of the scenario's cluster line; all others stay unchanged"));
    m_settingsLabel->setBuddy(m_settings);
    const auto& snapshot = run.snapshot();
    for (const auto& branch : snapshot.branches) {
        if (branch.id != snapshot.current) {
            const auto name = QString::fromStdString(branch.name);
            addTarget(tr("Branch: %1").arg(name), {}, {branch.id, {}, name, {}});
        }
    }
    auto title = QFileInfo(path).completeBaseName();
    for (const auto& shelf : shelves) {
        const auto found =
            std::ranges::find(shelf.items, path, &panels::library::LibraryItem::path);
        title = found != shelf.items.end() ? found->title : title;
    }
    if (path.endsWith(QStringLiteral(".scenario"))) {
        m_openScenario = path;
        addTarget(tr("The same scenario with other settings"), path, {{}, path, title, {}});
    }
    for (const auto& shelf : panels::library::sortedByFamily(shelves)) {
        for (const auto& item : shelf.items) {
            if (item.path != path && !item.borrowed) {
                addTarget(shelf.title + QStringLiteral(" · ") + item.title, item.path,
                          {{}, item.path, item.title, {}});
            }
        }
    }
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setTextElideMode(Qt::ElideRight);
    m_list->setCurrentRow(0);
    auto* file = m_buttons->addButton(tr("Choose a file…"), QDialogButtonBox::ActionRole);
    m_buttons->button(QDialogButtonBox::Ok)->setText(tr("Compare"));
    auto* row = new QHBoxLayout;
    row->addWidget(m_settingsLabel);
    row->addWidget(m_settings, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::wide);
    column->setSpacing(Space::medium);
    column->addWidget(m_search);
    column->addWidget(m_list, 1);
    column->addLayout(row);
    column->addWidget(m_buttons);
    m_search->installEventFilter(this);
    connect(m_settings, &QLineEdit::textChanged, this, &CompareDialog::refresh);
    connect(m_search, &QLineEdit::textChanged, this, &CompareDialog::setFilterText);
    connect(m_list, &QListWidget::currentRowChanged, this, &CompareDialog::refresh);
    connect(m_list, &QListWidget::itemActivated, this, &CompareDialog::acceptSelection);
    connect(file, &QPushButton::clicked, this, &CompareDialog::askFile);
    connect(m_buttons, &QDialogButtonBox::accepted, this, &CompareDialog::acceptSelection);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    refresh();
}

void CompareDialog::addTarget(const QString& text, const QString& hint, const CompareTarget& choice)
{
    auto* item = new QListWidgetItem(text, m_list);
    item->setToolTip(plainTooltip(hint));
    item->setData(choiceRole, static_cast<int>(m_targets.size()));
    m_targets.push_back(choice);
}

void CompareDialog::setFilterText(const QString& words)
{
    QListWidgetItem* first = nullptr;
    for (int i = 0; i < m_list->count(); ++i) {
        auto* item = m_list->item(i);
        bool fits = true;
        for (const auto& word : words.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
            fits = fits && item->text().contains(word, Qt::CaseInsensitive);
        }
        item->setHidden(!fits);
        first = fits && first == nullptr ? item : first;
    }
    m_list->setCurrentItem(first);
}

CompareDialog::CompareTarget CompareDialog::selectedTarget() const
{
    const auto* item = m_list->currentItem();
    if (item == nullptr) {
        return {};
    }
    auto choice = m_targets[static_cast<std::size_t>(item->data(choiceRole).toInt())];
    if (m_settings->isEnabled()) {
        choice.settings = m_settings->text().trimmed();
    }
    return choice;
}

void CompareDialog::askFile()
{
    const auto path = QFileDialog::getOpenFileName(
        this, tr("Compare with"), {}, tr("Runs (*.scenario *.lightcone);;All files (*)"));
    if (!path.isEmpty()) {
        m_search->clear();
        addTarget(path, path, {{}, path, QFileInfo(path).completeBaseName(), {}});
        m_list->setCurrentRow(m_list->count() - 1);
    }
}

void CompareDialog::refresh()
{
    const auto chosen = m_list->currentItem() != nullptr;
    const auto scenario = chosen && selectedTarget().path.endsWith(QStringLiteral(".scenario"));
    m_settings->setEnabled(scenario);
    m_settingsLabel->setEnabled(scenario);
    m_buttons->button(QDialogButtonBox::Ok)->setEnabled(chosen && !isOpenRunSelected());
}

/// Returns true if the selected target is the open scenario with unchanged settings. Such a
/// comparison would show no difference.
bool CompareDialog::isOpenRunSelected() const
{
    const auto chosen = selectedTarget();
    return !chosen.branch && !m_openScenario.isEmpty() && chosen.path == m_openScenario
        && chosen.settings.isEmpty();
}

void CompareDialog::acceptSelection()
{
    if (m_list->currentItem() == nullptr) {
        return;
    }
    if (isOpenRunSelected()) {
        m_settings->setFocus();
        return;
    }
    accept();
}

/// Forwards the arrow and page keys from the search field to the list.
bool CompareDialog::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_search && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Down || key == Qt::Key_Up || key == Qt::Key_PageDown
            || key == Qt::Key_PageUp) {
            QCoreApplication::sendEvent(m_list, event);
            return true;
        }
    }
    return QDialog::eventFilter(watched, event);
}

} // namespace lightcone::pages::compare
