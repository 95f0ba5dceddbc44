#include "views/dialogs/exports/export_dialog.h"

#include "engine/analysis/query/query.h"
#include "views/common/run/error_text.h"
#include "views/common/run/files/file_access.h"
#include "views/common/run/queries/query_completer.h"
#include "views/common/run/selection.h"
#include "views/common/theme/picture_file.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/export_preview.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QListWidget>
#include <QMessageBox>
#include <QPointer>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::dialogs::exports {

using common::theme::Space;

namespace {

constexpr int offerHeight = 28;

} // namespace

ExportDialog::ExportDialog(const common::theme::Theme& theme, common::run::RunView& run,
                           std::vector<ExportOffer> offers,
                           std::optional<std::pair<Instant, Instant>> visible, QWidget* parent)
    : QDialog(parent)
    , m_theme(theme)
    , m_run(run)
    , m_visible(visible)
    , m_offerList(new QListWidget(this))
    , m_moreOffers(new QToolButton(this))
    , m_text(new QLabel(this))
    , m_preview(new ExportPreview(
          theme, run, [this] { return makeJob(); }, this))
    , m_form(new QFormLayout)
    , m_format(new QComboBox(this))
    , m_title(new QLineEdit(this))
    , m_content(new QComboBox(this))
    , m_range(new QComboBox(this))
    , m_partsRow(new QHBoxLayout)
    , m_firstPart(new QComboBox(this))
    , m_lastPart(new QComboBox(this))
    , m_filter(new QLineEdit(this))
    , m_solutions(new QCheckBox(tr("Include the solutions to tasks"), this))
    , m_path(new QLineEdit(this))
    , m_error(new QLabel(this))
    , m_progress(new QProgressBar(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Export"));
    m_offerList->setAccessibleName(tr("What to export"));
    m_offerList->setFixedWidth(220);
    m_offerList->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_moreOffers->setObjectName(QStringLiteral("moreOffers"));
    m_moreOffers->setProperty("link", true);
    connect(m_moreOffers, &QToolButton::clicked, this, [this] { showAllOffers(true); });
    m_text->setWordWrap(true);
    m_error->setWordWrap(true);
    m_error->setTextFormat(Qt::PlainText);
    m_error->setProperty("kind", "bad");
    m_progress->setRange(0, 1000);
    m_progress->setTextVisible(false);
    m_progress->hide();
    buildForm();

    auto* right = new QVBoxLayout;
    right->addWidget(m_text);
    right->addWidget(m_preview, 1);
    right->addLayout(m_form);
    right->addWidget(m_error);
    right->addWidget(m_progress);
    auto* both = new QHBoxLayout;
    auto* left = new QVBoxLayout;
    left->addWidget(m_offerList, 1);
    left->addWidget(m_moreOffers, 0, Qt::AlignLeft);
    left->addStretch();
    both->addLayout(left);
    both->addLayout(right, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::wide);
    layout->setSpacing(Space::medium);
    layout->addLayout(both, 1);
    layout->addWidget(makeButtons());
    resize(1120, 700);

    m_tick.setInterval(50);
    connect(&m_tick, &QTimer::timeout, this,
            [this] { m_progress->setValue(qRound(1000 * m_runningJob->progressFraction())); });
    connect(m_offerList, &QListWidget::currentRowChanged, this, &ExportDialog::showOffer);
    // A click below the last row clears the selection, so select the chosen offer again.
    connect(
        m_offerList, &QListWidget::itemSelectionChanged, this,
        [this] {
            if (m_offerList->selectedItems().isEmpty()) {
                selectOffer(selectedOffer().title);
            }
        },
        Qt::QueuedConnection);
    connect(&run, &common::run::RunView::branchChanged, this, &ExportDialog::showRangeParts);
    connect(&run, &common::run::RunView::selectionChanged, m_preview, &ExportPreview::invalidate);
    connect(m_preview, &ExportPreview::defaultTitleFound, this, [this](const QString& title) {
        if (!m_title->isModified() && m_title->text() != title) {
            m_title->setText(title);
            m_title->setCursorPosition(0);
        }
    });
    connect(&run, &common::run::RunView::opened, this,
            &QWidget::close); // The offers belong to the previous run, so the dialog closes.
    addOffers(std::move(offers));
}

void ExportDialog::buildForm()
{
    m_title->setObjectName(QStringLiteral("title"));
    m_title->setPlaceholderText(tr("no title"));
    m_form->addRow(tr("Title"), m_title);
    m_content->setObjectName(QStringLiteral("content"));
    m_content->addItems({tr("Messages"), tr("Messages and board"), tr("Board only")});
    m_form->addRow(tr("Content"), m_content);
    m_range->setObjectName(QStringLiteral("range"));
    m_range->addItem(tr("The whole run"), static_cast<int>(Range::All));
    m_range->addItem(tr("The timeline's visible range"), static_cast<int>(Range::Visible));
    m_range->addItem(tr("Around the cursor"), static_cast<int>(Range::Around));
    if (m_run.selection().innerRange()) {
        m_range->addItem(tr("The selection"), static_cast<int>(Range::Selected));
        m_range->setCurrentIndex(m_range->count() - 1);
    }
    m_form->addRow(tr("Range"), m_range);
    m_firstPart->setObjectName(QStringLiteral("firstPart"));
    m_firstPart->setAccessibleName(tr("From"));
    m_lastPart->setObjectName(QStringLiteral("lastPart"));
    m_lastPart->setAccessibleName(tr("to"));
    m_partsRow->addWidget(m_firstPart, 1);
    m_partsRow->addWidget(new QLabel(tr("to"), this));
    m_partsRow->addWidget(m_lastPart, 1);
    m_form->addRow(tr("From"), m_partsRow);
    for (auto* list : {m_firstPart, m_lastPart}) {
        list->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        list->setMaxVisibleItems(20);
        // The end that the user moves pushes the other end along.
        connect(list, &QComboBox::currentIndexChanged, this, [this, list](int index) {
            if (m_firstPart->currentIndex() > m_lastPart->currentIndex()) {
                (list == m_firstPart ? m_lastPart : m_firstPart)->setCurrentIndex(index);
            }
            m_preview->invalidate();
        });
    }
    m_filter->setFont(m_theme.font(render::Typeface::Data, common::theme::FontSize::small));
    m_filter->setPlaceholderText(tr("all events; for example: kind == drop"));
    new common::run::QueryCompleter(*m_filter, m_run, analysis::query::Scope::Events);
    m_form->addRow(tr("Filter"), m_filter);
    m_solutions->setChecked(true);
    m_form->addRow(QString(), m_solutions);
    auto* row = new QHBoxLayout;
    m_path->setAccessibleName(tr("File"));
    row->addWidget(m_path, 1);
    m_format->setAccessibleName(tr("Format"));
    m_format->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    row->addWidget(m_format);
    auto* browse = new QPushButton(tr("Choose…"), this);
    browse->setAutoDefault(false);
    row->addWidget(browse);
    m_form->addRow(tr("File"), row);
    setTabOrder(m_path, m_format);
    setTabOrder(m_format, browse);
    connect(browse, &QPushButton::clicked, this, &ExportDialog::browse);
    connect(m_format, &QComboBox::currentIndexChanged, this, &ExportDialog::showFormat);
    connect(m_title, &QLineEdit::textEdited, m_preview, &ExportPreview::invalidate);
    connect(m_content, &QComboBox::currentIndexChanged, m_preview, &ExportPreview::invalidate);
    connect(m_range, &QComboBox::currentIndexChanged, this, &ExportDialog::showRangeParts);
    connect(m_filter, &QLineEdit::textChanged, m_preview, &ExportPreview::invalidate);
}

QWidget* ExportDialog::makeButtons()
{
    auto* buttons = new QDialogButtonBox(this);
    const auto* cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    m_write = buttons->addButton(tr("Export"), QDialogButtonBox::AcceptRole);
    m_write->setDefault(true);
    m_copy = buttons->addButton(tr("Copy"), QDialogButtonBox::ActionRole);
    m_copy->setObjectName(QStringLiteral("copy"));
    connect(m_write, &QPushButton::clicked, this, &ExportDialog::write);
    connect(m_copy, &QPushButton::clicked, this, &ExportDialog::copy);
    connect(cancel, &QPushButton::clicked, this, [this] {
        if (m_runningJob != nullptr) {
            m_runningJob->cancel();
        } else {
            close();
        }
    });
    return buttons;
}

void ExportDialog::addOffers(std::vector<ExportOffer> offers)
{
    const auto suggested = std::ranges::find(offers, true, &ExportOffer::isSuggested);
    const auto title = suggested != offers.end() ? suggested->title
        : m_offers.empty()                       ? offers.front().title
                                                 : selectedOffer().title;
    m_offerList->clear();
    std::ranges::move(offers, std::back_inserter(m_offers));
    std::ranges::stable_sort(m_offers, {}, &ExportOffer::purpose);
    const QStringList headings{tr("FOR A TICKET"), tr("PICTURES"), tr("FOR TEACHING"),
                               tr("FOR OTHER PROGRAMS")};
    for (std::size_t i = 0; i < m_offers.size(); ++i) {
        if (const auto purpose = m_offers[i].purpose;
            i == 0 || purpose != m_offers[i - 1].purpose) {
            auto* heading = new QListWidgetItem(headings[static_cast<int>(purpose)], m_offerList);
            heading->setFlags(Qt::NoItemFlags);
            heading->setFont(m_theme.font(render::Typeface::UiBold, 10.5));
            heading->setForeground(m_theme.colorOf(render::ColorRole::Muted));
            heading->setData(Qt::TextAlignmentRole, (Qt::AlignLeft | Qt::AlignBottom).toInt());
            heading->setSizeHint({0, i == 0 ? 24 : 38});
        }
        auto* item = new QListWidgetItem(m_offers[i].title, m_offerList);
        item->setData(Qt::UserRole, static_cast<uint>(i));
        item->setSizeHint({0, offerHeight});
    }
    showAllOffers(m_showsAllOffers);
    selectOffer(title);
}

void ExportDialog::showAllOffers(bool all)
{
    const auto listed = std::ranges::count(m_offers, true, &ExportOffer::isCommon);
    const auto others = std::ssize(m_offers) - listed;
    m_showsAllOffers = all;
    for (int row = 0; row < m_offerList->count(); ++row) {
        // Headings have no offer index.
        const auto index = m_offerList->item(row)->data(Qt::UserRole);
        m_offerList->setRowHidden(row,
                                  !all && !(index.isValid() && m_offers[index.toUInt()].isCommon));
    }
    // Limit the height of the short list, so that the "More exports" button follows directly.
    m_offerList->setMaximumHeight(all ? QWIDGETSIZE_MAX
                                      : static_cast<int>(listed) * offerHeight + Space::medium);
    if (all && m_moreOffers->hasFocus()) {
        m_offerList->setFocus();
    }
    m_moreOffers->setText(tr("▸ More exports (%1)").arg(others));
    m_moreOffers->setVisible(!all && others > 0);
}

void ExportDialog::selectOffer(const QString& title)
{
    for (auto* item : m_offerList->findItems(title, Qt::MatchExactly)) {
        if (item->isHidden()) {
            showAllOffers(true);
        }
        m_offerList->setCurrentItem(item, QItemSelectionModel::ClearAndSelect);
    }
}

void ExportDialog::suggestFileName(const QString& path)
{
    m_path->setText(path + u'.' + format().extension);
}

const FileFormat& ExportDialog::format() const
{
    return selectedOffer().formats.at(static_cast<std::size_t>(m_format->currentIndex()));
}

void ExportDialog::showOffer()
{
    const auto place = m_offerList->currentIndex().data(Qt::UserRole);
    if (!place.isValid()) {
        return;
    }
    m_chosen = place.toUInt();
    const QSignalBlocker quiet(m_format);
    const auto before = m_format->count() > 1 ? m_format->currentText() : QString();
    m_format->clear();
    for (const auto& each : selectedOffer().formats) {
        m_format->addItem(each.title);
    }
    m_format->setCurrentText(before);
    m_text->setText(selectedOffer().text);
    m_format->setVisible(m_format->count() > 1);
    m_title->setText({});
    m_form->setRowVisible(m_title, selectedOffer().takesTitle);
    m_form->setRowVisible(m_content, selectedOffer().takesBoard);
    m_form->setRowVisible(m_range, selectedOffer().takesRange);
    listRangeUnits();
    m_form->setRowVisible(m_filter, selectedOffer().takesFilter);
    m_form->setRowVisible(m_solutions, selectedOffer().takesSolutions);
    m_copy->setVisible(selectedOffer().canBeCopied);
    showFormat();
}

ExportDialog::Range ExportDialog::range() const
{
    return selectedOffer().takesRange ? static_cast<Range>(m_range->currentData().toInt())
                                      : Range::All;
}

void ExportDialog::listRangeUnits()
{
    constexpr int firstUnit = static_cast<int>(Range::FirstUnit);
    const QSignalBlocker quiet(m_range);
    if (m_range->currentData().toInt() >= firstUnit) {
        m_range->setCurrentIndex(0);
    }
    while (m_range->itemData(1).toInt() >= firstUnit) {
        m_range->removeItem(1);
    }
    for (int i = 0; const auto& unit : selectedOffer().rangeUnits) {
        m_range->insertItem(1 + i, unit.title, firstUnit + i);
        ++i;
    }
    showRangeParts();
}

void ExportDialog::showRangeParts()
{
    const int unit = static_cast<int>(range()) - static_cast<int>(Range::FirstUnit);
    m_parts.clear();
    if (unit >= 0 && m_run.trace()) {
        m_parts = selectedOffer().rangeUnits.at(static_cast<std::size_t>(unit)).listParts();
    }
    QStringList titles;
    for (const auto& part : m_parts) {
        titles << QStringLiteral("%1 · %2").arg(titles.size() + 1).arg(q(part.title));
    }
    for (auto* list : {m_firstPart, m_lastPart}) {
        const QSignalBlocker quiet(list);
        list->clear();
        list->addItems(titles);
        list->setCurrentIndex(list == m_firstPart ? 0 : list->count() - 1);
    }
    m_form->setRowVisible(m_partsRow, !m_parts.empty());
    m_preview->invalidate();
}

void ExportDialog::showFormat()
{
    if (const QFileInfo info(m_path->text()); !m_path->text().isEmpty()) {
        suggestFileName(info.path() + u'/' + info.completeBaseName());
    }
    showError({});
    m_preview->invalidate();
}

void ExportDialog::browse()
{
    const auto path = QFileDialog::getSaveFileName(this, tr("Export"), m_path->text(),
                                                   QStringLiteral("*.") + format().extension,
                                                   nullptr, QFileDialog::DontConfirmOverwrite);
    if (!path.isEmpty()) {
        m_path->setText(path);
    }
}

Result<ExportOptions> ExportDialog::exportOptions() const
{
    constexpr std::uint64_t around = 500;
    const auto& trace = m_run.trace();
    const auto range = this->range();
    ExportOptions choice{format(), EventId(1), EventId(m_run.eventCount()), range == Range::All};
    choice.solutions = !selectedOffer().takesSolutions || m_solutions->isChecked();
    if (selectedOffer().takesTitle && m_title->isModified()) {
        choice.title = m_title->text().trimmed().toStdString();
    }
    if (selectedOffer().takesBoard) {
        choice.content = static_cast<explain::episodes::HandoutContent>(m_content->currentIndex());
    }
    auto times = range == Range::Visible ? m_visible : std::nullopt;
    if (const auto selected = m_run.selection().innerRange();
        selected && range == Range::Selected) {
        times.emplace(selected->from, selected->to);
    }
    if (times && trace) {
        limitToTimes(choice, *trace, times->first, times->second);
    } else if (range >= Range::FirstUnit) {
        const auto whole = m_parts.empty() ? render::FigurePart{EventId(1), {}}
                                           : explain::episodes::rangeOfParts(std::span(
                                                 m_parts.begin() + m_firstPart->currentIndex(),
                                                 m_parts.begin() + m_lastPart->currentIndex() + 1));
        choice.first = whole.first;
        choice.last = std::min(choice.last, whole.last);
    } else if (range == Range::Around) {
        const auto here = m_run.cursor().event().value;
        choice.first = EventId(here > around ? here - around : 1);
        choice.last = std::min(choice.last, EventId(here + around));
    }
    if (!trace || (selectedOffer().takesRange && choice.first > choice.last)) {
        return fail(tr("There is no event in this range.").toStdString());
    }
    choice.filter = selectedOffer().takesFilter ? m_filter->text().trimmed().toStdString() : "";
    if (!choice.filter.empty()) {
        const auto context =
            analysis::query::QueryContext::forRun(trace->about(), analysis::query::Scope::Events);
        if (const auto parsed = analysis::query::Query::parse(choice.filter, context); !parsed) {
            return fail(tr("Filter, column %1: %2")
                            .arg(parsed.error().column)
                            .arg(common::run::errorMessage(parsed.error()))
                            .toStdString());
        }
    }
    return choice;
}

ExportJob ExportDialog::makeJob(const QString& path) const
{
    auto made = exportOptions();
    if (!made) {
        return [error = made.error()](const Progress&) { return error; };
    }
    made->path = path.toStdString();
    return selectedOffer().prepare(*made);
}

void ExportDialog::showError(const QString& sentence)
{
    m_error->setText(sentence);
    m_error->setVisible(!sentence.isEmpty());
}

bool ExportDialog::confirmOverwrite(QWidget* parent, const QString& title, const QString& path)
{
    if (!QFileInfo(path).isFile()) {
        return true;
    }
    QMessageBox box(QMessageBox::Warning, title, tr("%1 exists. Replace it?").arg(path),
                    QMessageBox::Yes | QMessageBox::No, parent);
    box.setTextFormat(Qt::PlainText);
    box.setDefaultButton(QMessageBox::No);
    return box.exec() == QMessageBox::Yes;
}

void ExportDialog::write()
{
    m_run.catchUp();
    auto path = m_path->text().trimmed();
    if (path.startsWith(QStringLiteral("~/"))) {
        path.replace(0, 1, QDir::homePath());
    }
    // The extension of a picture's name decides its format, so the dialog shows and remembers that.
    if (const auto extension = QFileInfo(path).suffix().toLower();
        common::theme::isPictureExtension(extension)
        && common::theme::isPictureExtension(format().extension)) {
        const QSignalBlocker keepsName(m_format);
        selectFormat(extension.toUpper());
    }
    if (const auto made = exportOptions(); !made || path.isEmpty()) {
        showError(made ? tr("Choose a file first.") : common::run::errorText(made.error()));
        return;
    }
    if (!confirmOverwrite(this, tr("Export"), path)) {
        return;
    }
    if (const auto writeNow = selectedOffer().write) {
        // A long write processes events, so this dialog may be deleted meanwhile.
        const QPointer alive(this);
        if (const auto result = writeNow(path); alive) {
            finish(result, path);
        }
        return;
    }
    const auto access = common::run::fileAccessOf(m_run);
    startJob(makeJob(path), [this, path, access](const ExportOutput& product) {
        finish(writeExportOutput(product, m_theme, path, access), path, product.warning);
    });
}

void ExportDialog::copy()
{
    m_run.catchUp();
    startJob(withPreviewImage(makeJob(), m_theme), [this](const ExportOutput& product) {
        copyToClipboard(product);
        emit copied();
        close();
    });
}

void ExportDialog::startJob(ExportJob job, std::function<void(const ExportOutput&)> use)
{
    showError({});
    setBusy(true);
    m_runningJob = new BackgroundJob(
        std::move(job), m_run, *this,
        [this, use = std::move(use)](const Result<ExportOutput>& product) {
            setBusy(false);
            const bool isWritten = product && product->pages.empty() && product->text.empty()
                && product->image.isNull();
            if (std::exchange(m_runningJob, nullptr)->isCancelled() && !isWritten) {
                showError(tr("Cancelled; nothing was written."));
            } else if (product) {
                use(*product);
            } else {
                showError(common::run::errorText(product.error()));
            }
        });
}

void ExportDialog::setBusy(bool busy)
{
    m_progress->setValue(0);
    m_progress->setVisible(busy);
    m_write->setEnabled(!busy);
    m_copy->setEnabled(!busy);
    busy ? m_tick.start() : m_tick.stop();
}

void ExportDialog::finish(const Result<void>& result, const QString& path, const QString& warning)
{
    showError(result ? warning : common::run::errorText(result.error()));
    if (result) {
        emit written(path);
    }
    if (result && warning.isEmpty()) {
        close();
    }
}

} // namespace lightcone::dialogs::exports
