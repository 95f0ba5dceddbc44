#include "views/dialogs/general/mapping_dialog.h"

#include "engine/core/output_file.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/dialogs/exports/ask_save_path.h"

#include <QFileDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QSplitter>
#include <QStyle>
#include <QTextBlock>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::dialogs::general {

using common::run::EventFormatter;
using common::theme::Space;
using render::ColorRole;

namespace {

constexpr std::size_t previewedLines = 2'000;
constexpr std::size_t maxSampleLines = 200;
constexpr std::size_t longestSampleLine = 1'000; ///< bytes
constexpr int typingPause = 250; ///< milliseconds

/// Returns the beginning of a sample line for display. Line breaks are replaced one for one, so
/// that positions in the result can be converted to offsets in the line.
QString shownSample(const real::logs::SampleLine& sample)
{
    auto text = q(sample.text.substr(0, longestSampleLine));
    for (auto& letter : text) {
        const bool breaks = letter == u'\n' || letter == u'\r'
            || letter == QChar::ParagraphSeparator || letter.isNonCharacter();
        letter = breaks ? QChar(QChar::LineSeparator) : letter;
    }
    return text;
}

int lettersInSample(const real::logs::SampleLine& sample, std::size_t bytes)
{
    return static_cast<int>(q(sample.text.substr(0, std::min(bytes, longestSampleLine))).size());
}

std::size_t bytesInSample(const real::logs::SampleLine& sample, int letters)
{
    return static_cast<std::size_t>(q(sample.text).left(letters).toUtf8().size());
}

QString meaningLabel(const real::logs::Module& module, std::string_view name)
{
    const auto all = module.meanings();
    const auto known = std::ranges::find(all, name, &real::logs::Meaning::name);
    return known != all.end()
        ? common::run::ProtocolTranslations::text({}, std::string(known->text))
        : q(std::string(name));
}

/// Selects the word at the cursor. A name such as node-2 or 10.0.0.1:2380 counts as one word.
void selectSampleWord(QTextCursor& cursor)
{
    static const QRegularExpression name(QStringLiteral(R"(\w+(?:[-.]\w+|(?<=\d):\d+)*)"));
    const auto block = cursor.block();
    const int at = cursor.positionInBlock();
    cursor.select(QTextCursor::WordUnderCursor);
    for (const auto& each : name.globalMatch(block.text())) {
        if (each.capturedStart() <= at && at <= each.capturedEnd()) {
            cursor.setPosition(block.position() + static_cast<int>(each.capturedStart()));
            cursor.setPosition(block.position() + static_cast<int>(each.capturedEnd()),
                               QTextCursor::KeepAnchor);
        }
    }
}

QLabel* mappingCaption(const QString& text, const char* kind, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    label->setProperty("kind", kind);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

} // namespace

MappingDialog::MappingDialog(const common::theme::Theme& theme, const real::logs::Module& module,
                             panels::logs::InputsPtr inputs, const QString& mapping, QString file,
                             QWidget* parent)
    : QDialog(parent)
    , m_theme(theme)
    , m_module(module)
    , m_inputs(std::move(inputs))
    , m_file(std::move(file))
    , m_canvas(new panels::timeline::Canvas(theme, m_preview.cursor(), m_preview, this))
    , m_status(mappingCaption({}, "muted", this))
    , m_meanings(new QMenu(this))
{
    setWindowTitle(tr("How to read this log"));
    m_status->setObjectName(QStringLiteral("status"));
    m_meanings->setObjectName(QStringLiteral("meanings"));
    auto* above = new QSplitter(this);
    above->addWidget(makeSamples());
    above->addWidget(makeSource());
    above->setSizes({700, 400});
    auto* all = new QSplitter(Qt::Vertical, this);
    all->addWidget(above);
    all->addWidget(m_canvas);
    all->setSizes({400, 260});
    auto* column = new QVBoxLayout(this);
    column->setSpacing(Space::small);
    column->addWidget(all, 1);
    column->addLayout(makeButtons());
    fillMeanings();
    m_source->setPlainText(mapping);
    m_typing.setSingleShot(true);
    connect(&m_typing, &QTimer::timeout, this, &MappingDialog::applyMapping);
    connect(m_source, &QPlainTextEdit::textChanged, this, [this] { m_typing.start(typingPause); });
    resize(QSize(1160, 740).boundedTo(screen()->availableSize() - QSize(40, 60)));
    applyMapping();
}

MappingDialog::~MappingDialog()
{
    delete m_canvas; // the canvas must be destroyed before the run that it shows
}

QWidget* MappingDialog::makeSamples()
{
    auto* part = new QWidget(this);
    m_lines = new QPlainTextEdit(part);
    m_lines->setObjectName(QStringLiteral("samples"));
    m_lines->setAccessibleName(tr("Sample lines"));
    m_lines->setReadOnly(true);
    m_lines->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_lines->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_lines->setContextMenuPolicy(Qt::NoContextMenu);
    m_lines->setFont(m_theme.font(render::Typeface::Data, common::theme::FontSize::body));
    m_lines->installEventFilter(this);
    m_lines->viewport()->installEventFilter(this);
    m_key = mappingCaption({}, "small", part);
    m_key->setObjectName(QStringLiteral("key"));
    m_key->setTextFormat(Qt::RichText);
    auto* column = new QVBoxLayout(part);
    column->setContentsMargins(0, 0, Space::small, Space::small);
    column->addWidget(mappingCaption(tr("Click a word and choose its meaning"), "title", part));
    column->addWidget(mappingCaption(tr("One line of each kind is shown. Your marks apply to all "
                                        "similar lines. Drag to mark more or less than a word."),
                                     "muted", part));
    column->addWidget(m_lines, 1);
    column->addWidget(m_key);
    return part;
}

QWidget* MappingDialog::makeSource()
{
    auto* part = new QWidget(this);
    m_source = new QPlainTextEdit(part);
    m_source->setObjectName(QStringLiteral("mapping"));
    m_source->setAccessibleName(tr("The mapping"));
    m_source->setTabChangesFocus(true);
    m_source->setWordWrapMode(QTextOption::WrapAnywhere);
    m_source->setFont(m_theme.font(render::Typeface::Data, common::theme::FontSize::small));
    auto* row = new QHBoxLayout;
    const auto button = [&](const char* id, const QString& text) {
        auto* made = new QPushButton(text, part);
        made->setObjectName(QString::fromLatin1(id));
        made->setAutoDefault(false);
        row->addWidget(made);
        return made;
    };
    auto* undo = button("undo", tr("Undo"));
    undo->setEnabled(false);
    connect(m_source, &QPlainTextEdit::undoAvailable, undo, &QWidget::setEnabled);
    connect(undo, &QPushButton::clicked, this, [this] {
        m_source->undo();
        applyMapping();
    });
    auto* presets = new QMenu(this);
    presets->setObjectName(QStringLiteral("presets"));
    const auto begin = [this](const real::logs::Mapping& mapping) {
        replaceText(q(m_module.mappingText(mapping)));
    };
    presets->addAction(tr("Suggested mapping"), this,
                       [this, begin] { begin(m_module.proposeMapping(*m_inputs)); });
    for (const auto& preset : m_module.presets()) {
        presets->addAction(
            escapeMnemonics(common::run::ProtocolTranslations::text({}, preset.name)), this,
            [begin, preset] { begin(preset); });
    }
    button("begin", tr("Presets"))->setMenu(presets);
    connect(button("load", tr("Load…")), &QPushButton::clicked, this, &MappingDialog::load);
    connect(button("save", tr("Save…")), &QPushButton::clicked, this, &MappingDialog::save);
    auto* column = new QVBoxLayout(part);
    column->setContentsMargins(Space::small, 0, 0, Space::small);
    column->addWidget(mappingCaption(tr("The mapping"), "title", part));
    column->addWidget(mappingCaption(
        tr("A small file that you can edit, share and use on the command line."), "muted", part));
    column->addWidget(m_source, 1);
    column->addLayout(row);
    return part;
}

QLayout* MappingDialog::makeButtons()
{
    auto* cancel = new QPushButton(tr("Cancel"), this);
    cancel->setAutoDefault(false);
    m_open = new QPushButton(tr("Open the log"), this);
    m_open->setObjectName(QStringLiteral("open"));
    m_open->setProperty("primary", true);
    m_open->setDefault(true);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_open, &QPushButton::clicked, this, &MappingDialog::accept);
    auto* row = new QHBoxLayout;
    row->addWidget(m_status, 1);
    row->addWidget(cancel);
    row->addWidget(m_open);
    return row;
}

void MappingDialog::fillMeanings()
{
    const QStringList usual{"time", "node", "topic", "text", "to",
                            "from", "role", "term",  "vote", "commit"};
    auto* rest = new QMenu(tr("Something else"), m_meanings);
    for (const auto& meaning : m_module.meanings()) {
        const std::string name(meaning.name);
        (usual.contains(q(name)) ? m_meanings : rest)
            ->addAction(tr("This is %1").arg(meaningLabel(m_module, name)), this,
                        [this, name] { assignMeaning(name); })
            ->setObjectName(q(name));
    }
    m_meanings->addSeparator();
    m_meanings->addMenu(rest);
    m_meanings->addAction(tr("This is another state field…"), this, [this] {
        const auto check = [this](const std::string& name) -> std::optional<Error> {
            auto selected = selection();
            if (!selected || !m_mapping) {
                return std::nullopt;
            }
            selected->second.meaning = name;
            return common::run::errorOf(m_module.assignWordMeaning(
                *m_mapping, m_samples[selected->first].text, selected->second));
        };
        const auto name =
            common::run::askValidText(this, tr("State field"), tr("Field name:"), {}, check);
        if (!name.isEmpty()) {
            assignMeaning(name.toStdString());
        }
    });
}

bool MappingDialog::eventFilter(QObject* watched, QEvent* event)
{
    const bool clicks =
        watched == m_lines->viewport() && event->type() == QEvent::MouseButtonRelease;
    const auto key = watched == m_lines && event->type() == QEvent::KeyPress
        ? static_cast<QKeyEvent*>(event)->key()
        : 0;
    const bool asks = key == Qt::Key_Return || key == Qt::Key_Menu;
    if (clicks || asks) {
        showMeaningsMenu(m_lines->viewport()->mapToGlobal(m_lines->cursorRect().bottomLeft()));
    }
    return asks || QDialog::eventFilter(watched, event);
}

void MappingDialog::showMeaningsMenu(const QPoint& at)
{
    if (auto cursor = m_lines->textCursor(); !cursor.hasSelection()) {
        selectSampleWord(cursor);
        m_lines->setTextCursor(cursor);
    }
    if (m_mapping && selection()) {
        m_meanings->popup(at);
    }
}

/// Returns the index of the sample line and the selected byte range in it. Returns nullopt if the
/// selection is empty or spans several lines.
std::optional<std::pair<std::size_t, real::logs::WordMeaning>> MappingDialog::selection() const
{
    const auto cursor = m_lines->textCursor();
    const auto block = m_lines->document()->findBlock(cursor.selectionStart());
    const auto row = static_cast<std::size_t>(block.blockNumber());
    if (cursor.selectedText().trimmed().isEmpty() || row >= m_samples.size()
        || !block.contains(cursor.selectionEnd())) {
        return std::nullopt;
    }
    const auto bytes = [&](int at) { return bytesInSample(m_samples[row], at - block.position()); };
    return std::pair(
        row,
        real::logs::WordMeaning{{}, bytes(cursor.selectionStart()), bytes(cursor.selectionEnd())});
}

void MappingDialog::assignMeaning(const std::string& meaning)
{
    auto selected = selection();
    if (!selected || !m_mapping) {
        return;
    }
    selected->second.meaning = meaning;
    const auto marked =
        m_module.assignWordMeaning(*m_mapping, m_samples[selected->first].text, selected->second);
    if (marked) {
        m_lastMarkedLine = {m_samples[selected->first].file, m_samples[selected->first].line};
        replaceText(q(m_module.mappingText(*marked)));
    } else {
        common::run::setFieldError(*m_lines, common::run::errorText(marked.error()));
    }
}

/// Replaces the mapping's text in a single edit, which the user can undo.
void MappingDialog::replaceText(const QString& text)
{
    QTextCursor all(m_source->document());
    all.select(QTextCursor::Document);
    all.insertText(text);
    applyMapping();
}

void MappingDialog::applyMapping()
{
    m_typing.stop();
    common::run::setFieldError(*m_lines, {});
    auto mapping = m_module.parseMapping(text().toStdString(), {});
    auto samples =
        mapping ? m_module.sampleLines(*m_inputs, *mapping, maxSampleLines) : mapping.error();
    m_open->setEnabled(false);
    if (!samples) {
        m_mapping.reset();
        showMappingError(samples.error());
        return;
    }
    m_mapping = std::move(*mapping);
    m_samples = std::move(*samples);
    showSamples();
    showPreview();
}

void MappingDialog::showSamples()
{
    const int scrolled = m_lines->verticalScrollBar()->value();
    const int position = m_lines->textCursor().position();
    QStringList texts;
    std::ranges::transform(m_samples, std::back_inserter(texts), shownSample);
    m_lines->setPlainText(texts.join(u'\n'));
    // These meanings come first, so that they always get the same colours.
    std::vector<std::string> meanings{"time", "node", "topic"};
    QStringList key;
    QList<QTextEdit::ExtraSelection> marks;
    auto block = m_lines->document()->begin();
    for (const auto& sample : m_samples) {
        const auto part = [&](std::size_t begin, std::size_t end) -> QTextCharFormat& {
            QTextCursor cursor(block);
            cursor.setPosition(block.position() + lettersInSample(sample, begin));
            cursor.setPosition(block.position() + lettersInSample(sample, end),
                               QTextCursor::KeepAnchor);
            marks.push_back({cursor, {}});
            return marks.back().format;
        };
        if (!sample.understood) {
            part(0, sample.text.size()).setForeground(m_theme.colorOf(ColorRole::Faint));
        }
        for (const auto& word : sample.words) {
            if (word.meaning == "text") {
                continue; // "text" is the whole remainder of the line, so it is not highlighted
            }
            const auto place = static_cast<std::size_t>(std::ranges::find(meanings, word.meaning)
                                                        - meanings.begin());
            if (place == meanings.size()) {
                meanings.push_back(word.meaning);
            }
            const auto colour =
                m_theme.colorOf(static_cast<ColorRole>(static_cast<std::size_t>(ColorRole::Owner0)
                                                       + place % render::ownerColorCount),
                                0.35);
            part(word.begin, word.end).setBackground(colour);
            const auto entry = QStringLiteral("<span style=\"background:%1\">&nbsp;%2&nbsp;</span>")
                                   .arg(colour.name(QColor::HexArgb),
                                        meaningLabel(m_module, word.meaning).toHtmlEscaped());
            if (!key.contains(entry)) {
                key << entry;
            }
        }
        block = block.next();
    }
    m_lines->setExtraSelections(marks);
    auto cursor = m_lines->textCursor();
    cursor.setPosition(std::min(position, m_lines->document()->characterCount() - 1));
    m_lines->setTextCursor(cursor);
    m_lines->verticalScrollBar()->setValue(scrolled);
    m_key->setText(key.join(QStringLiteral(" &nbsp; ")) + QStringLiteral(" &nbsp; ")
                   + tr("Dimmed lines could not be parsed.").toHtmlEscaped());
}

void MappingDialog::showPreview()
{
    const auto run =
        m_mapping ? m_module.preview(*m_inputs, *m_mapping, previewedLines) : fail("no mapping");
    if (!run) {
        m_preview.open(nullptr);
        m_canvas->setEnabled(false);
        showMappingError(run.error());
        return;
    }
    common::run::setFieldError(*m_source, {});
    m_preview.open(session::recordedSession({run->trace, run->states}));
    m_canvas->setEnabled(true);
    m_open->setEnabled(true);
    std::uint64_t arrows = 0;
    EventId shown{};
    forEach(*run->trace, EventId(1), EventId(run->trace->size()),
            [&](EventId id, const trace::Event& event) {
                arrows += event.kind == trace::Kind::Send ? 1 : 0;
                const auto logged = shown ? std::nullopt : trace::logSourceOf(event);
                shown = logged && std::pair(logged->file, logged->line) == m_lastMarkedLine ? id
                                                                                            : shown;
            });
    shown = shown ? shown : EventId(1);
    m_preview.cursor().setEvent(shown, (*run->trace)[shown].at);
    m_canvas->showStepsAround(shown);
    const auto& report = run->report;
    showStatus(
        tr("Lines previewed: %1 · parsed: %2 · with protocol fields: %5 · nodes: %3 · messages: %4")
            .arg(EventFormatter::countText(report.lines),
                 EventFormatter::countText(report.lines - report.notUnderstood),
                 EventFormatter::countText(run->trace->about().members.size()),
                 EventFormatter::countText(arrows),
                 EventFormatter::countText(report.withFacts.value_or(0))),
        "muted");
}

void MappingDialog::showMappingError(const Error& error)
{
    common::run::setFieldError(*m_source, common::run::errorText(error));
    showStatus({}, "muted"); // the counts belong to the previous mapping
}

void MappingDialog::showStatus(const QString& text, const char* kind)
{
    m_status->setText(text);
    m_status->setProperty("kind", kind);
    m_status->style()->unpolish(m_status);
    m_status->style()->polish(m_status);
}

void MappingDialog::accept()
{
    if (m_typing.isActive()) {
        applyMapping();
    }
    if (m_open->isEnabled()) {
        QDialog::accept();
    }
}

void MappingDialog::load()
{
    const auto path =
        QFileDialog::getOpenFileName(this, tr("Load a mapping"), QFileInfo(m_file).path(),
                                     tr("Mappings (*.mapping);;All files (*)"));
    if (path.isEmpty()) {
        return;
    }
    if (const auto mapping = m_module.readMapping(path.toStdString())) {
        m_file = path;
        replaceText(q(m_module.mappingText(*mapping)));
    } else {
        showStatus(common::run::errorText(mapping.error()), "bad");
    }
}

void MappingDialog::save()
{
    const auto path =
        exports::askSavePath(this, tr("Save the mapping"), m_file, tr("Mappings (*.mapping)"));
    if (path.isEmpty()) {
        return;
    }
    m_file = path;
    const auto written = writeFile(m_file.toStdString(), text().toStdString());
    showStatus(written ? tr("Saved as %1.").arg(m_file) : common::run::errorText(written.error()),
               written ? "good" : "bad");
}

} // namespace lightcone::dialogs::general
