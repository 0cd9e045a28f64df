// The worker in which PDF.js reads a file.

import "pdfjs-dist/legacy/build/pdf.worker.mjs";
